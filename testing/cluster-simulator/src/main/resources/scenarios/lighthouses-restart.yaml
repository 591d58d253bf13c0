name: lighthouses-restart
description: Both seed nodes crash and restart after 20 s; the applications keep serving, and one cluster remains
nodes: 5
seed-nodes: "[0-1]"
minutes: 2
faults:
  - restart: seeds
    after: 20s
    at: 20s
expectations:
  - max-leaderless: 25s
    from: 10s
  - agreed: all
    at: 40s
    within: 15s
  - max-out-of-service: 3s
    from: 10s
  - max-rejoins: 0
    of: not seeds
  - clusters: 1
    at: end
