name: starvation
description: A quarter of the nodes stalls repeatedly for 0.5 to 5 s; measures how many healthy nodes become unreachable
nodes: 100
sizes: [20]
minutes: 10
groups:
  starving: random 25%
faults:
  - stall: starving
    min: 500ms
    max: 5s
    min-gap: 500ms
    max-gap: 5s
    at: 30s
    for: 8m
expectations:
  - never-downed: not starving
  - agreed: all
    at: 9m
    within: 1m
