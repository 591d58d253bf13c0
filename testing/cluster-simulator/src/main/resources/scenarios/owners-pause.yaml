name: owners-pause
description: Owners are paused for a second less than their lease, and then for a second more
nodes: 5
minutes: 2
ownership: true
seed-nodes: all
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 20s
  - pause: "[0-1]"
    at: 30s
    for: 1500ms
  - pause: "[0-1]"
    at: 40s
    for: 3500ms
expectations:
  - owned: all
    at: 31500ms
    within: 2s
  - owned: all
    at: 43500ms
    within: 2s
