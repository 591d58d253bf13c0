name: owners-cut-during-hand-over
description: An owner is cut off while it stops its work to leave
nodes: 5
minutes: 2
ownership: true
faults:
  - leave: 1
    at: 40s
  - cut: 1
    at: 40300ms
expectations:
  - owned: not 1
    at: 40s
    within: 14s
