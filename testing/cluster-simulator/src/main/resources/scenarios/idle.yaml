name: idle
description: Nothing happens; the traffic per node does not depend on the number of nodes
nodes: 100
sizes: [10, 1000]
minutes: 10
measure-from: 1m
expectations:
  - agreed: all
    at: 30s
  - agreed: all
    at: end
  - never-unreachable: all
