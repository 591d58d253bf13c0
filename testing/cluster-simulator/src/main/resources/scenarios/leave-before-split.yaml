name: leave-before-split
description: Two members start to leave just before a split; they stop, and are no longer members after the heal
nodes: 5
minutes: 2
faults:
  - leave: "[1, 3]"
    at: 20s
  - cut: "[0-1]"
    at: 20010ms
    for: 40s
expectations:
  - stopped: "[1, 3]"
    at: 20s
    within: 20s
  - agreed: "[0, 2, 4]"
    at: 1m
    within: 15s
