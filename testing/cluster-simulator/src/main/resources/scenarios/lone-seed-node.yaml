name: lone-seed-node
description: One of three seed nodes starts alone; it serves after 5 s, and acts once the other votes have expired
nodes: 3
minutes: 3
started: 0
faults:
  - start: 1
    at: 90s
expectations:
  - members: "[0]"
    at: 7s
  - primary: none
    at: 30s
  - primary: 0
    at: 45s
  - agreed: "[0-1]"
    at: 90s
    within: 5s
  - max-rejoins: 0
    of: all
  - clusters: 1
    at: end
