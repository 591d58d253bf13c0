name: first-restarts
description: The first seed node, which is the leader, is killed and starts again after 10 s
nodes: 3
minutes: 2
faults:
  - restart: 0
    after: 10s
    at: 20s
