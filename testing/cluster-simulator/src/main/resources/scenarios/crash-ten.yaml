name: crash-ten
description: Ten nodes are killed at once; they are removed together, and healthy members are not affected
nodes: 1000
sizes: [20, 100]
duration: 1m
groups:
  victims: random 10 of not 0
faults:
  - crash: victims
    at: 20s
expectations:
  - max-detection-steps: 3
    of: victims
  - agreed: not victims
    at: 20s
    within: 10s
  - never-unreachable: not victims
  - never-downed: not victims
