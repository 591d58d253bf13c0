name: scale-down
description: Three nodes are scaled down to one within two seconds; the last one serves, and acts after 30 s
nodes: 3
minutes: 2
faults:
  - leave: 2
    at: 20s
  - leave: 1
    at: 22s
expectations:
  - max-leaderless: 40s
    from: 10s
  - stopped: "[1-2]"
    at: 30s
  - agreed: 0
    at: 65s
  - max-rejoins: 0
    of: 0
