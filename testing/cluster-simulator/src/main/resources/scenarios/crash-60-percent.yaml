name: crash-60-percent
description: Six of ten nodes are killed for good; the other four include the seed nodes and continue to act
nodes: 10
sizes: [100]
minutes: 1
groups:
  victims: "[40%-100%]"
faults:
  - crash: victims
    at: 20s
expectations:
  - max-leaderless: 1s
    from: 10s
  - agreed: not victims
    at: 20s
    within: 10s
  - max-rejoins: 0
    of: all
