name: two-replicas-lower-crashes
description: Of two replicas, the one with the lower address crashes; the other one serves, and acts after 30 s
nodes: 2
minutes: 2
faults:
  - crash: 0
    at: 20s
expectations:
  - max-leaderless: 40s
    from: 10s
  - agreed: 1
    at: 60s
  - max-rejoins: 0
    of: 1
