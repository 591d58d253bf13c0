name: two-at-a-time
description: Replicas with a database start two at a time, until fifty share four cores
nodes: 50
minutes: 5
started: "[0-1]"
wire: false
processor:
  cores: 4
  shared-by: 50
seed-nodes: none
ownership: true
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - start: random 2 of stopped
    at: 20s
    every: 10s
    times: 24
  - overload: "[0-1]"
    threads: 3
    at: 15s
    for: 4m
expectations:
  - never-forms: not [0-1]
  - never-unreachable: all
  - agreed: all
    at: 255s
    within: 30s
