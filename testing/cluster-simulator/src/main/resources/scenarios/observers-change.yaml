name: observers-change
description: Two rolling restarts change the number of observers and change it back; no node is rejected
nodes: 5
sizes: [3, 10]
minutes: 4
faults:
  - restart: all
    leaves: true
    after: 1s
    over: 1m
    settings: { clusterboot.failure-detector.observers: 5 }
    at: 20s
  - restart: all
    leaves: true
    after: 1s
    over: 1m
    settings: { clusterboot.failure-detector.observers: 10 }
    at: 2m
expectations:
  - max-leaderless: 2s
    from: 10s
  - max-out-of-service: 2s
    from: 10s
  - agreed: all
    at: 85s
    within: 10s
  - agreed: all
    at: 185s
    within: 10s
  - max-rejoins: 0
    of: all
  - clusters: 1
    at: end
