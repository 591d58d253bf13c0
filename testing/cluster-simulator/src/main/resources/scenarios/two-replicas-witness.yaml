name: two-replicas-witness
description: Of two replicas with a witness, the one with the lower address crashes; the other one acts after 2 s
nodes: 2
minutes: 2
settings:
  clusterboot.quorum.mode: witness
faults:
  - crash: 0
    at: 20s
expectations:
  - max-leaderless: 3s
    from: 10s
  - agreed: 1
    at: 20s
    within: 10s
  - max-rejoins: 0
    of: 1
