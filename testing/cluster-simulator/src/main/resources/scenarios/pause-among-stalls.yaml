name: pause-among-stalls
description: A process freezes while a quarter of the nodes never runs for more than a second; it becomes unreachable
nodes: 9
sizes: [3, 5, 20]
duration: 2m
groups:
  sleeper: random 1 of not 0
  starving: random 25% of not sleeper
faults:
  - stall: starving
    min: 300ms
    max: 3s
    min-gap: 200ms
    max-gap: 1s
    at: 20s
    for: 70s
  - pause: sleeper
    at: 40s
    for: 50s
expectations:
  - unreachable: sleeper
    at: 40s
    within: 25s
  - never-downed: not sleeper
  - agreed: all
    at: 90s
    within: 30s
