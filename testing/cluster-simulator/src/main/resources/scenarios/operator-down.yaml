name: operator-down
description: An operator downs a healthy member; it is removed and rejoins
nodes: 5
sizes: [10, 100]
duration: 1m
faults:
  - down: 3
    by: 1
    at: 20s
expectations:
  - downed: 3
  - agreed: all
    at: 21s
    within: 15s
