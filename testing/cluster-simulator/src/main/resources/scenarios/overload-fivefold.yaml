name: overload-fivefold
description: The same with 200 threads each; all works again 15 s after the load
nodes: 3
minutes: 2
processor:
  cores: 2
  shared-by: 3
seed-nodes: none
ownership: true
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
faults:
  - overload: all
    threads: 200
    at: 30s
    for: 1m
expectations:
  - agreed: all
    at: 90s
    within: 15s
  - owned: all
    at: 90s
    within: 15s
