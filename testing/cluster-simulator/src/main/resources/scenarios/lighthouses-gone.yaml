name: lighthouses-gone
description: Both seed nodes crash for good; the applications keep serving, and act once the votes have expired
nodes: 5
seed-nodes: "[0-1]"
minutes: 2
faults:
  - crash: seeds
    at: 20s
expectations:
  - max-leaderless: 40s
    from: 10s
  - agreed: not seeds
    at: 65s
  - max-rejoins: 0
    of: not seeds
