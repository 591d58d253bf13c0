name: rolling-restart-fast
description: Five nodes restart one after the other every 4 s, before the previous one has settled
nodes: 5
minutes: 2
faults:
  - restart: all
    leaves: true
    after: 3s
    over: 20s
    at: 20s
expectations:
  - max-leaderless: 2s
    from: 10s
  - max-out-of-service: 2s
    from: 10s
  - agreed: all
    at: 45s
    within: 10s
  - max-rejoins: 0
    of: all
