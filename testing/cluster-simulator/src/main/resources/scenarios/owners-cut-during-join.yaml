name: owners-cut-during-join
description: The leader is cut off with a node that is joining
nodes: 5
minutes: 2
ownership: true
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 40s
  - cut: "[0, 3]"
    at: 40010ms
    for: 1m
expectations:
  - owned: "[1, 2, 4]"
    at: 40s
    within: 15s
