name: owners-leave
description: The leader and another owner leave at the same time, with or without a hand-over
nodes: 5
minutes: 2
ownership: true
seed-nodes: all
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 20s
  - leave: "[0-1]"
    at: 40s
expectations:
  - owned: "[2-4]"
    at: 40s
    within: 11s
