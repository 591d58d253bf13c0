name: first-start-in-split
description: Five seed nodes start for the first time while they are split 3/2; only the three nodes act
nodes: 5
seed-nodes: all
minutes: 3
groups:
  minority: "[0-1]"
faults:
  - cut: minority
    at: 0s
    for: 100s
expectations:
  - primary: not minority
    at: 15s
  - primary: not minority
    at: 95s
  - agreed: all
    at: 100s
    within: 15s
  - max-rejoins: 1
    of: all
