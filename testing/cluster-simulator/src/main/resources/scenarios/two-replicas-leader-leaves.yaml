name: two-replicas-leader-leaves
description: Of two replicas, the leader leaves and stays away; the other one acts at once
nodes: 2
minutes: 1
faults:
  - leave: leader
    at: 20s
expectations:
  - max-leaderless: 500ms
    from: 10s
