name: two-clusters-reported
description: Two clusters that find each other stay separate if configured so
nodes: 3
minutes: 2
started: "[0-1]"
settings:
  clusterboot.on-foreign-cluster: report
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
  - clusters: 2
    at: end
  - never-downed: all
