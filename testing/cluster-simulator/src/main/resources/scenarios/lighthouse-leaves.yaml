name: lighthouse-leaves
description: The first of two seed nodes is the leader, leaves and restarts; another member acts at once
nodes: 5
seed-nodes: "[3-4]"
started: "[3-4]"
minutes: 1
faults:
  - start: "[0-2]"
    at: 10s
  - restart: 3
    leaves: true
    after: 2s
    at: 20s
expectations:
  - max-leaderless: 500ms
    from: 10s
