name: half-cut-healed
description: A split into halves heals before a decision is made; no member is downed
nodes: 10
sizes: [4, 100]
duration: 1m
faults:
  - cut: "[0%-50%]"
    at: 20s
    for: 8s
expectations:
  - unreachable: none
    at: 20s
  - never-downed: all
  - agreed: all
    at: 28s
    within: 2s
