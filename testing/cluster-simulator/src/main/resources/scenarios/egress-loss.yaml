name: egress-loss
description: 1 % of the nodes lose 80 % of their outbound traffic for ten minutes; exactly these nodes are downed
nodes: 1000
sizes: [10, 20, 100]
minutes: 12
groups:
  sick: random 1% of not 0
faults:
  - loss: sick
    direction: out
    rate: 80%
    at: 30s
    for: 10m
expectations:
  - never-unreachable: not sick
    seen-by: not sick
  - never-downed: not sick
  - downed: sick
  - agreed: all
    at: 11m
    within: 1m
