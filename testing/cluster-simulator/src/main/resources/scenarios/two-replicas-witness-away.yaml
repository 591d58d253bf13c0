name: two-replicas-witness-away
description: Two replicas with a witness that is down when one replica crashes; the other one acts when it is back
nodes: 2
minutes: 3
settings:
  clusterboot.quorum.mode: witness
faults:
  - witness-away: all
    at: 20s
    for: 1m
  - crash: 0
    at: 30s
expectations:
  - max-leaderless: 500ms
    from: 10s
    until: 30s
  - primary: none
    at: 70s
  - agreed: 1
    at: 80s
    within: 10s
  - max-out-of-service: 500ms
    from: 10s
  - max-rejoins: 0
    of: 1
