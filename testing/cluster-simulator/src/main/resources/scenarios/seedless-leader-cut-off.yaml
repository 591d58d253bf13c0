name: seedless-leader-cut-off
description: The leader reaches only the witness, and releases it for the other members
nodes: 5
minutes: 4
seed-nodes: none
ownership: true
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - cut: 0
    at: 40s
    for: 60s
expectations:
  - primary: 0
    at: 39s
  - primary: not 0
    at: 55s
  - agreed: all
    at: 100s
    within: 15s
