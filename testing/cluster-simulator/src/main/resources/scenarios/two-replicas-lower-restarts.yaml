name: two-replicas-lower-restarts
description: Of two replicas, the one with the lower address restarts after a crash, and later after a leave
nodes: 2
minutes: 2
faults:
  - restart: 0
    after: 10s
    at: 20s
  - restart: 0
    after: 10s
    leaves: true
    at: 60s
expectations:
  - max-leaderless: 13s
    from: 10s
    until: 50s
  - max-leaderless: 1s
    from: 50s
  - max-out-of-service: 2s
    from: 10s
  - agreed: all
    at: 30s
    within: 5s
  - agreed: all
    at: 71s
    within: 5s
  - max-rejoins: 0
    of: all
