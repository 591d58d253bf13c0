name: leave-in-split
description: All members of the group that does not act leave; they stop, and are removed after the heal
nodes: 5
seed-nodes: "[0-2]"
minutes: 3
faults:
  - cut: "[0-1]"
    at: 20s
    for: 90s
  - leave: 2
    at: 30s
  - leave: "[3-4]"
    at: 40s
expectations:
  - stopped: "[2-4]"
    at: 40s
    within: 10s
  - agreed: "[0-1]"
    at: 110s
    within: 15s
