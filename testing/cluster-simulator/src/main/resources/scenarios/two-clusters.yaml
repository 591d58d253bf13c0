name: two-clusters
description: Two seed nodes that list only themselves form two clusters; they merge when a node starts that lists both
nodes: 3
minutes: 2
started: "[0-1]"
node-settings:
  - nodes: 0
    seed-nodes: 0
  - nodes: 1
    seed-nodes: 1
  - nodes: 2
    seed-nodes: "[0-1]"
faults:
  - start: 2
    at: 30s
expectations:
  - clusters: 2
    at: 25s
  - agreed: all
    at: 30s
    within: 1m
