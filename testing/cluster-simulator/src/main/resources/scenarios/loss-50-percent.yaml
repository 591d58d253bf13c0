name: loss-50-percent
description: 50 % of all segments are lost for an hour; the nodes form one cluster afterwards
nodes: 100
sizes: [3, 10]
minutes: 62
faults:
  - loss: all
    rate: 50%
    at: 30s
    for: 60m
expectations:
  - agreed: all
    at: 61m
    within: 1m
