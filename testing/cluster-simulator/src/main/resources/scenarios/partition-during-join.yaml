name: partition-during-join
description: Nodes join a side without a majority; they are WEAKLY_UP there, and UP after the heal
nodes: 10
minutes: 2
seed-nodes: "[0,4]"
started: "[0-6]"
settings:
  clusterboot.downing.stable-after: 2m
faults:
  - cut: "[0-3]"
    at: 20s
    for: 50s
  - start: "[7-9]"
    at: 30s
expectations:
  - statuses: [JOINING, WEAKLY_UP]
    of: "[7-9]"
    at: 40s
  - statuses: [WEAKLY_UP]
    of: "[7-9]"
    at: 60s
  - never-downed: all
  - agreed: all
    at: 70s
    within: 15s
