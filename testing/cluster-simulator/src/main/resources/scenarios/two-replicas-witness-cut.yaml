name: two-replicas-witness-cut
description: The link between two replicas with a witness is cut; both serve, and one acts
nodes: 2
minutes: 3
settings:
  clusterboot.quorum.mode: witness
faults:
  - cut: 0
    at: 20s
    for: 1m
expectations:
  - max-leaderless: 10s
    from: 10s
  - max-out-of-service: 3s
    from: 10s
  - agreed: all
    at: 80s
    within: 15s
  - max-rejoins: 1
    of: all
