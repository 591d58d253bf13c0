name: overload
description: Forty threads compute for a minute in each of three replicas with a database, which share two cores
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
    threads: 40
    at: 30s
    for: 1m
expectations:
  - max-leader-changes: 0
    from: 30s
  - max-ownerless: 15s
    from: 30s
  - never-downed: all
