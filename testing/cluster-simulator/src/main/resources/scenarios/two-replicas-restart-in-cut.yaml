name: two-replicas-restart-in-cut
description: The link between two replicas is cut, and one of them restarts in the meantime
nodes: 2
minutes: 2
faults:
  - cut: 0
    at: 20s
    for: 1m
  - restart: 1
    after: 2s
    at: 24s
expectations:
  - primary: 0
    at: 70s
  - agreed: all
    at: 80s
    within: 10s
  - max-rejoins: 0
    of: 0
  - clusters: 1
    at: end
