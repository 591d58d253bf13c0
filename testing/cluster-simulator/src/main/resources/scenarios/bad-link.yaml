name: bad-link
description: Two nodes cannot reach each other; they are suspected, but no member becomes unreachable
nodes: 3
sizes: [10]
minutes: 2
faults:
  - cut: 1
    with: 2
    at: 20s
    for: 1m
expectations:
  - suspected: 1
    evidence: link
    at: 20s
    within: 15s
  - suspected: 2
    evidence: link
    at: 20s
    within: 15s
  - never-unreachable: all
  - never-downed: all
  - agreed: all
    at: 80s
    within: 15s
