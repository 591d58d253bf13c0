name: minority-restarts-in-split
description: The side of a split that does not act is restarted; it waits, and joins after the heal
nodes: 5
sizes: [3, 10]
seed-nodes: all
minutes: 4
groups:
  minority: "[0%-40%]"
faults:
  - cut: minority
    at: 20s
    for: 2m
  - restart: minority
    after: 2s
    at: 36s
expectations:
  - primary: not minority
    at: 100s
  - agreed: all
    at: 140s
    within: 15s
  - clusters: 1
    at: end
  - max-rejoins: 1
    of: minority
  - max-rejoins: 0
    of: not minority
