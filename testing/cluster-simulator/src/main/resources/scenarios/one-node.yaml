name: one-node
description: A single node without other seed nodes forms a cluster immediately
nodes: 1
seed-nodes: none
minutes: 1
expectations:
  - max-out-of-service: 500ms
  - max-leaderless: 500ms
  - agreed: all
    at: 1s
