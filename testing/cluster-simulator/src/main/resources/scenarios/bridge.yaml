name: bridge
description: Node 0 reaches two halves that cannot reach each other; no member is removed
nodes: 11
minutes: 3
faults:
  - cut: "[1-5]"
    with: "[6-10]"
    at: 20s
    for: 1m
expectations:
  - max-leaderless: 1s
    from: 10s
  - never-downed: all
  - max-rejoins: 0
    of: all
  - agreed: all
    at: 80s
    within: 15s
