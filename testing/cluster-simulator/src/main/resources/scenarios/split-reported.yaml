name: split-reported
description: Both sides of a split report it while they share a database, and neither reports a crash
nodes: 5
minutes: 3
seed-nodes: none
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - cut: "[3-4]"
    at: 30s
    for: 1m
  - crash: 4
    at: 2m
expectations:
  - reports-split: all
    at: 30s
    within: 30s
  - reports-split: all
    at: 89s
  - reports-split: none
    at: 90s
    within: 10s
  - reports-split: none
    at: 140s
