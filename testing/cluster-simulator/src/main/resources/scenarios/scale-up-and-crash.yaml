name: scale-up-and-crash
description: Three nodes are scaled up to fifty, and all new nodes are killed within ten seconds
nodes: 50
started: "[0-2]"
minutes: 2
faults:
  - start: "[3-49]"
    over: 15s
    at: 20s
  - crash: "[3-49]"
    over: 10s
    at: 45s
expectations:
  - max-leaderless: 1s
    from: 10s
  - agreed: "[0-2]"
    at: 55s
    within: 15s
  - max-rejoins: 0
    of: all
