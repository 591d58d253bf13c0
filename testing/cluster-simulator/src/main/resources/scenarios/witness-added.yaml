name: witness-added
description: One seed node is lost, and a rolling restart of the others adds a witness; they soon have a leader again
nodes: 3
minutes: 3
faults:
  - cut: 2
    at: 20s
    for: 2m
  - restart: "[0-1]"
    leaves: true
    after: 1s
    over: 20s
    settings: { clusterboot.quorum.mode: witness }
    at: 30s
expectations:
  - max-leaderless: 5s
    from: 10s
  - primary: "[0-1]"
    at: 1m
    within: 10s
