name: split-2-2-1
description: Five seed nodes are split 2/2/1; all nodes serve, no group acts, and no node rejoins
nodes: 5
seed-nodes: all
minutes: 2
faults:
  - cut: "[0-1]"
    at: 20s
    for: 1m
  - cut: 4
    at: 20s
    for: 1m
expectations:
  - primary: none
    at: 70s
  - max-out-of-service: 0s
    from: 10s
  - max-rejoins: 0
    of: all
  - agreed: all
    at: 80s
    within: 10s
