name: formation
description: All nodes start within 100 ms and form one cluster
nodes: 10
sizes: [3, 100, 1000]
duration: 30s
started-scatter: 100ms
expectations:
  - agreed: all
    at: 0s
    within: 10s
  - clusters: 1
    at: end
  - never-unreachable: all
