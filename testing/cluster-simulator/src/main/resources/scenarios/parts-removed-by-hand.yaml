name: parts-removed-by-hand
description: Without a quorum, an operator downs the other side at both halves of a split; they merge after the heal
nodes: 10
seed-nodes: "[0, 9]"
minutes: 4
settings:
  clusterboot.quorum.mode: none
  clusterboot.downing.stable-after: 5m
groups:
  left: "[0%-50%]"
  right: not left
faults:
  - cut: left
    at: 20s
    for: 40s
  - down: right
    by: 0
    at: 35s
  - down: left
    by: 9
    at: 36s
expectations:
  - agreed: left
    at: 40s
    within: 10s
  - agreed: right
    at: 40s
    within: 10s
  - agreed: all
    at: 60s
    within: 90s
  - clusters: 1
    at: end
