name: leader-without-voters
description: The leader cannot reach the other two seed nodes, but all other members can; another node leads
nodes: 5
sizes: [30]
minutes: 2
seed-nodes: "[0-2]"
faults:
  - cut: 0
    with: "[1-2]"
    at: 20s
    for: 1m
expectations:
  - max-leaderless: 15s
    from: 10s
  - never-unreachable: all
  - never-downed: all
  - max-rejoins: 0
    of: all
  - agreed: all
    at: 80s
    within: 15s
