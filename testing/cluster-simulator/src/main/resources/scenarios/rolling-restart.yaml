name: rolling-restart
description: All nodes restart one after the other; there is always a leader
nodes: 10
sizes: [3, 100]
minutes: 4
faults:
  - restart: all
    leaves: true
    after: 1s
    over: 3m
    at: 20s
expectations:
  - max-leaderless: 5s
    from: 10s
  - never-downed: all
  - agreed: all
    at: 3m
    within: 1m
