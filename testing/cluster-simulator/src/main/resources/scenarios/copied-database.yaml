name: copied-database
description: Two replicas start with a dump of the database, and reach the replicas of the original; the clusters stay apart
nodes: 4
minutes: 3
started: "[0-1]"
seed-nodes: none
settings:
  clusterboot.quorum.mode: witness
  clusterboot.contact-points.enabled: true
node-settings:
  - nodes: "[2-3]"
    settings:
      clusterboot.quorum.store: copy
faults:
  - start: "[2-3]"
    at: 30s
expectations:
  - reports-other-database: all
    at: 30s
    within: 3s
  - members: "[2-3]"
    at: 30s
    within: 10s
  - agreed: "[0-1]"
    at: end
  - agreed: "[2-3]"
    at: end
  - reports-split: none
    at: end
