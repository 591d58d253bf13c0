name: split-for-an-hour
description: Five seed nodes are split 3/2 for an hour; all nodes serve, and after 10 min both groups act
nodes: 5
seed-nodes: all
minutes: 65
groups:
  majority: "[0-2]"
faults:
  - cut: majority
    at: 20s
    for: 1h
expectations:
  - primary: majority
    at: 9m
  - agreed: not majority
    at: 12m
  - max-out-of-service: 3s
    from: 10s
  - agreed: all
    at: 3620s
    within: 30s
  - max-rejoins: 1
    of: all
