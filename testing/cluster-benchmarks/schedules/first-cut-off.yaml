name: first-cut-off
description: The first seed node, which is the leader, is cut off from the other nodes for a minute
nodes: 3
minutes: 2
faults:
  - cut: 0
    at: 20s
    for: 1m
