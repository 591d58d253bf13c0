name: owners-cut-after-hand-over
description: The leader leaves, and its successor is cut off at once; the third leader waits
nodes: 5
minutes: 1
ownership: true
seed-nodes: all
started-over: 5s
faults:
  - leave: leader
    at: 20s
  - cut: leader
    refuses: true
    at: 22500ms
expectations:
  - owned: running
    at: 35s
    within: 5s
