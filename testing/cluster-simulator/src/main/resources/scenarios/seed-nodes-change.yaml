name: seed-nodes-change
description: A rolling restart replaces two of three seed nodes; then the old seed nodes leave
nodes: 5
minutes: 4
faults:
  - restart: all
    leaves: true
    after: 1s
    over: 1m
    seed-nodes: "[2-4]"
    at: 20s
  - leave: "[0-1]"
    at: 2m
expectations:
  - max-leaderless: 2s
    from: 10s
  - max-out-of-service: 2s
    from: 10s
  - agreed: all
    at: 85s
    within: 10s
  - agreed: "[2-4]"
    at: 2m
    within: 10s
  - max-rejoins: 0
    of: all
