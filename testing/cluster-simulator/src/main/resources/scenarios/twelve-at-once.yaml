name: twelve-at-once
description: Twelve replicas with a database start at once beside two that run, and all share two cores
nodes: 14
minutes: 3
started: "[0-1]"
processor:
  cores: 2
  shared-by: 14
seed-nodes: none
ownership: true
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
groups:
  new: "[2-13]"
faults:
  # the main thread and the compilers of each JVM
  - overload: new
    threads: 3
    at: 30s
    for: 30s
  - start: new
    scatter: 3s
    at: 40s
expectations:
  - never-forms: new
  - never-downed: all
  - max-leader-changes: 0
    from: 30s
  - agreed: all
    at: 60s
    within: 30s
  - idle: all
    at: 60s
    within: 30s
