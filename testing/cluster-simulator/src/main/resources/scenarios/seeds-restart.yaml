name: seeds-restart
description: All seed nodes restart at once while the other nodes run; they rejoin
nodes: 10
sizes: [20, 100]
minutes: 2
faults:
  - restart: seeds
    after: 3s
    at: 20s
expectations:
  - never-downed: not seeds
  - agreed: all
    at: 23s
    within: 30s
  - clusters: 1
    at: end
