name: delays-and-resets
description: Frames take up to 2 s and connections are reset at random; the cluster recovers afterwards
nodes: 10
sizes: [3, 100]
minutes: 5
faults:
  - delay: all
    max: 2s
    at: 0s
    for: 3m
  - resets: all
    mean: 20s
    at: 0s
    for: 3m
expectations:
  - clusters: 1
    at: 3m
    within: 30s
  - agreed: all
    at: 3m
    within: 1m
