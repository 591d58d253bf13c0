name: owners-restart
description: The leader and another owner are killed and restart at once at the same addresses
nodes: 5
minutes: 2
ownership: true
seed-nodes: all
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 20s
  - restart: "[0-1]"
    at: 40s
    after: 500ms
expectations:
  - owned: all
    at: 41s
    within: 10s
