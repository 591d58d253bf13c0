name: churn
description: Twenty nodes join and twenty nodes leave every three minutes
nodes: 1500
sizes: [100]
minutes: 240
started: "[0%-98%]"
wire: false
faults:
  - start: random 20 of stopped
    at: 1m
    every: 3m
  - leave: random 20 of running except seeds
    at: 1m
    every: 3m
expectations:
  - agreed: running
    at: 50s
  - max-agreement-time: 5s
    from: 50s
  - never-unreachable: all
  - agreed: running
    at: end
    within: 30s
