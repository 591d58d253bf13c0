name: flapping
description: 1 % of the nodes repeatedly lose their inbound traffic for 20 s; the other nodes are not affected
nodes: 1000
sizes: [10, 100]
minutes: 8
groups:
  flapping: random 1% of not 0
faults:
  - cut: flapping
    direction: in
    at: 30s
    for: 20s
    every: 40s
    times: 10
expectations:
  - never-unreachable: not flapping
    seen-by: not flapping
  - never-downed: not flapping
  - agreed: all
    at: end
    within: 1m
