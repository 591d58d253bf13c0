name: loss-20-percent
description: 20 % of all segments are lost for an hour; no member is removed
nodes: 100
sizes: [3, 10]
minutes: 62
faults:
  - loss: all
    rate: 20%
    at: 30s
    for: 60m
expectations:
  - never-downed: all
  - agreed: all
    at: 61m
    within: 30s
