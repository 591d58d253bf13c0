name: closed-port
description: A replica with a database starts behind a firewall; it forms no cluster, and both sides report a split
nodes: 3
minutes: 2
started: "[1-2]"
seed-nodes: none
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - cut: 0
    at: 29s
    for: 1m
  - start: 0
    at: 30s
expectations:
  - never-forms: 0
  - reports-split: all
    at: 30s
    within: 20s
  - agreed: all
    at: 89s
    within: 10s
