name: all-crash
description: All nodes are killed and start again after 1 s
nodes: 3
minutes: 2
faults:
  - restart: all
    after: 1s
    at: 20s
