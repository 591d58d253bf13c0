name: witness-after-pause
description: With a witness, the leader is paused for 19 s and another node restarts later; no healthy member rejoins
nodes: 3
minutes: 3
settings:
  clusterboot.quorum.mode: witness
faults:
  - pause: 0
    at: 17s
    for: 19s
  - restart: 2
    after: 5s
    at: 86s
expectations:
  - max-leaderless: 10s
    from: 10s
  - agreed: all
    at: 91s
    within: 15s
  - max-rejoins: 0
    of: "[1-2]"
  - max-rejoins: 1
    of: 0
