name: all-restart-in-split
description: All processes restart while five seed nodes are split 3/2; the three nodes form a group that acts
nodes: 5
seed-nodes: all
minutes: 4
groups:
  minority: "[0-1]"
faults:
  - cut: minority
    at: 20s
    for: 2m
  - restart: all
    after: 3s
    at: 50s
expectations:
  - max-leaderless: 16s
    from: 10s
  - primary: not minority
    at: 80s
  - agreed: all
    at: 140s
    within: 15s
  - max-rejoins: 1
    of: minority
  - max-rejoins: 0
    of: not minority
