name: leader-crash
description: The leader repeatedly crashes while it removes a leaving member; the next leader completes the removal
nodes: 20
sizes: [100]
minutes: 3
seed-nodes: "[3-9]"
faults:
  - leave: 10
    at: 20s
  - crash: leader
    at: 20003ms
  - leave: 11
    at: 40s
  - crash: leader
    at: 40008ms
  - leave: 12
    at: 60s
  - crash: leader
    at: 60015ms
  - leave: 13
    at: 80s
  - crash: leader
    at: 80025ms
  - leave: 14
    at: 100s
  - crash: leader
    at: 100040ms
expectations:
  - stopped: "[0-4]"
    at: 2m
  - agreed: not [0-4, 10-14]
    at: 2m
    within: 15s
