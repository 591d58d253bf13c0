name: leader-removed-in-cut
description: The leader is cut off and downed manually; the next leader acts once the votes are free again
nodes: 5
minutes: 1
faults:
  - cut: 0
    at: 20s
    for: 10s
  - down: 0
    by: 1
    at: 20100ms
expectations:
  - max-leaderless: 3s
    from: 10s
  - agreed: all
    at: 30s
    within: 10s
  - max-rejoins: 0
    of: not 0
