name: voters-restart-in-cut
description: The leader is cut off and removed, and its voters restart; they have lost their votes, and wait
nodes: 5
minutes: 1
faults:
  - cut: 0
    at: 20s
    for: 10s
  - down: 0
    by: 3
    at: 20100ms
  - restart: "[1-2]"
    after: 0ms
    at: 20200ms
expectations:
  - max-leaderless: 4s
    from: 10s
  - max-out-of-service: 3s
    from: 10s
  - agreed: all
    at: 30s
    within: 10s
  - max-rejoins: 0
    of: not 0
