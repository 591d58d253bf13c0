name: split-50-50
description: Of two equal halves, the one with more seed nodes acts; the other one serves, and rejoins after the heal
nodes: 4
sizes: [10, 100]
minutes: 3
groups:
  left: "[0%-50%]"
  right: not left
faults:
  - cut: left
    at: 20s
    for: 1m
expectations:
  - primary: left
    at: 70s
  - max-out-of-service: 3s
    from: 10s
  - clusters: 1
    at: 70s
  - agreed: all
    at: 80s
    within: 15s
