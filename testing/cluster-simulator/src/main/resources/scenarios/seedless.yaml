name: seedless
description: Nodes with contact points and a witness form a cluster, whose leader first leaves and then crashes
nodes: 5
minutes: 4
seed-nodes: none
ownership: true
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - leave: leader
    at: 40s
  - crash: leader
    at: 80s
expectations:
  - agreed: all
    at: 1s
    within: 10s
  - agreed: running
    at: 41s
    within: 1s
  - owned: running
    at: 41s
    within: 10s
  - primary: running
    at: 81s
    within: 10s
  - owned: running
    at: 81s
    within: 19s
