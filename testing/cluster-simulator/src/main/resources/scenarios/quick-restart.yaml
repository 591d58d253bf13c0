name: quick-restart
description: A process restarts at the same address before other nodes detect the crash
nodes: 3
sizes: [10, 100]
duration: 1m
faults:
  - restart: 1
    after: 300ms
    at: 20s
  - restart: 2
    after: 0ms
    at: 40s
expectations:
  - agreed: all
    at: 20300ms
    within: 2s
  - agreed: all
    at: 40s
    within: 2s
  - never-downed: all
