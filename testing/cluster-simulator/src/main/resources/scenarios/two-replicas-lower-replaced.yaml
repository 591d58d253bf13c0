name: two-replicas-lower-replaced
description: Of two replicas, the one with the lower address is replaced at a new address; the other one serves
nodes: 3
seed-nodes: "[0-1]"
started: "[0-1]"
minutes: 2
faults:
  - crash: 0
    at: 20s
  - start: 2
    at: 30s
expectations:
  - max-leaderless: 40s
    from: 10s
  - max-out-of-service: 2s
    from: 10s
  - agreed: "[1-2]"
    at: 60s
  - max-rejoins: 0
    of: all
