name: seedless-start-in-split
description: Nodes with contact points and a witness start on both sides of a split, and merge after it
nodes: 5
minutes: 4
seed-nodes: none
ownership: true
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - cut: "[0-1]"
    at: 0s
    for: 100s
expectations:
  - agreed: all
    at: 120s
