name: pause-2s
description: A process is paused for 2 s; no member becomes unreachable
nodes: 10
sizes: [3, 100]
duration: 1m
groups:
  sleeper: random 1 of not 0
faults:
  - pause: sleeper
    at: 20s
    for: 2s
expectations:
  - never-unreachable: all
  - never-reports-unreachable: sleeper
  - agreed: all
    at: end
