name: two-replicas-cut
description: The link between two replicas is cut for a minute; both serve, and one acts
nodes: 2
minutes: 2
faults:
  - cut: 0
    at: 20s
    for: 1m
expectations:
  - max-leaderless: 500ms
    from: 10s
  - max-out-of-service: 3s
    from: 10s
  - primary: 0
    at: 70s
  - agreed: all
    at: 80s
    within: 10s
  - max-rejoins: 1
    of: 1
  - max-rejoins: 0
    of: 0
