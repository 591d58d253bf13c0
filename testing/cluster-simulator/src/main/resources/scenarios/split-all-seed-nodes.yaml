name: split-all-seed-nodes
description: Five seed nodes are split 3/2 with the leader on the smaller side; the three nodes act, and all nodes serve
nodes: 5
seed-nodes: all
minutes: 2
groups:
  minority: "[0-1]"
faults:
  - cut: minority
    at: 20s
    for: 1m
expectations:
  - max-leaderless: 10s
    from: 10s
  - max-out-of-service: 3s
    from: 10s
  - primary: not minority
    at: 70s
  - agreed: all
    at: 80s
    within: 15s
  - max-rejoins: 1
    of: minority
  - max-rejoins: 0
    of: not minority
