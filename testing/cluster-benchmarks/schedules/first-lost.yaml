name: first-lost
description: The first seed node, which is the leader, no longer answers
nodes: 3
minutes: 12
faults:
  - pause: 0
    at: 20s
