name: bootstrap-storm
description: All nodes start within two seconds with one seed node
nodes: 1000
sizes: [100, 2000]
minutes: 1
seed-nodes: 0
started-scatter: 2s
wire: false
expectations:
  - agreed: all
    at: 2s
    within: 20s
  - max-distinct-sizes: 200
  - never-unreachable: all
