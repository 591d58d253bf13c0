name: owners-cut-between-removals
description: An owner is cut off and declared DOWN, and then the leader that removed it is cut off
nodes: 5
minutes: 2
ownership: true
seed-nodes: all
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 20s
  - cut: 1
    at: 40s
  - down: 1
    at: 41s
    by: 0
  - cut: 0
    at: 42s
expectations:
  - owned: "[2-4]"
    at: 42s
    within: 14s
