name: crash-25-percent
description: 25 % of the nodes are killed at once; they are removed together
nodes: 1000
sizes: [20, 100]
duration: 1m
groups:
  victims: random 25% of not 0
faults:
  - crash: victims
    at: 20s
expectations:
  - max-detection-steps: 3
    of: victims
  - agreed: not victims
    at: 20s
    within: 10s
  - never-downed: not victims
