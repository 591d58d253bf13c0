name: owners-with-witness
description: Of two replicas with a witness, the leader is killed
nodes: 2
minutes: 2
ownership: true
settings:
  clusterboot.quorum.mode: witness
faults:
  - crash: 0
    at: 40s
expectations:
  - owned: 1
    at: 40s
    within: 11s
