name: owners-without-voters
description: Two of three seed nodes are killed; singletons run again when they are back
nodes: 5
minutes: 2
ownership: true
faults:
  - restart: "[0-1]"
    at: 40s
    after: 20s
expectations:
  - owned: all
    at: 60s
    within: 12s
