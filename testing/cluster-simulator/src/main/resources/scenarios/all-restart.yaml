name: all-restart
description: All nodes are killed and restarted within milliseconds; exactly one cluster forms
nodes: 10
sizes: [3, 100]
duration: 1m
faults:
  - crash: all
    scatter: 20ms
    at: 20s
  - start: all
    scatter: 20ms
    at: 21s
expectations:
  - agreed: all
    at: 0s
    within: 10s
  - agreed: all
    at: 21s
    within: 10s
  - clusters: 1
    at: end
