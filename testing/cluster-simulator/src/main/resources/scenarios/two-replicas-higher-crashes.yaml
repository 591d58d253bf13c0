name: two-replicas-higher-crashes
description: Of two replicas, the one with the higher address crashes; the other one keeps acting
nodes: 2
minutes: 2
faults:
  - crash: 1
    at: 20s
expectations:
  - max-leaderless: 500ms
    from: 10s
  - agreed: 0
    at: 20s
    within: 5s
  - max-rejoins: 0
    of: 0
