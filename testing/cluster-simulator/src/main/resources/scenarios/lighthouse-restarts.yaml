name: lighthouse-restarts
description: The first of two seed nodes crashes and restarts after 20 s; the other members keep serving
nodes: 5
seed-nodes: "[0-1]"
minutes: 2
faults:
  - restart: 0
    after: 20s
    at: 20s
expectations:
  - max-leaderless: 23s
    from: 10s
  - agreed: all
    at: 40s
    within: 10s
  - max-rejoins: 0
    of: all
