name: loss-5-percent
description: 5 % of all segments are lost for an hour; no member is removed
nodes: 100
sizes: [3, 10]
minutes: 62
faults:
  - loss: all
    rate: 5%
    at: 30s
    for: 60m
expectations:
  - never-downed: all
  - agreed: all
    at: 61m
    within: 30s
