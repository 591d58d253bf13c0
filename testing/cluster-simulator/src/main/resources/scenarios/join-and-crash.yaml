name: join-and-crash
description: Eight nodes join a cluster of four and crash at once; the four nodes are not affected
nodes: 12
started: "[0-3]"
minutes: 2
faults:
  - start: "[4-11]"
    at: 20s
  - crash: "[4-11]"
    at: 20500ms
expectations:
  - max-leaderless: 2s
    from: 10s
  - agreed: "[0-3]"
    at: 21s
    within: 15s
  - max-rejoins: 0
    of: all
