name: applications-replaced
description: Two lighthouses are the seed nodes; all applications crash, and new ones start at other addresses
nodes: 8
seed-nodes: "[0-1]"
started: "[0-4]"
minutes: 2
faults:
  - crash: "[2-4]"
    at: 20s
  - start: "[5-7]"
    at: 30s
expectations:
  - max-leaderless: 1s
    from: 10s
  - max-out-of-service: 2s
    from: 10s
  - agreed: "[0-1, 5-7]"
    at: 30s
    within: 10s
  - max-rejoins: 0
    of: all
