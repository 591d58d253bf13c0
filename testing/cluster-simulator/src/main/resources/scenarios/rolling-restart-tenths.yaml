name: rolling-restart-tenths
description: All nodes restart, a tenth of them at a time
nodes: 1000
sizes: [10, 100]
minutes: 5
faults:
  - restart: slice 10%
    leaves: true
    after: 2s
    at: 30s
    every: 20s
    times: 10
expectations:
  - max-leaderless: 5s
    from: 20s
  - never-downed: all
  - agreed: all
    at: 4m
    within: 1m
