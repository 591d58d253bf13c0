name: pause-60s
description: A process is paused for a minute; it is removed, and rejoins when it resumes
nodes: 10
sizes: [3, 100]
minutes: 2
groups:
  sleeper: random 1 of not 0
faults:
  - pause: sleeper
    at: 20s
    for: 1m
expectations:
  - never-unreachable: not sleeper
  - downed: sleeper
  - removed: sleeper
    at: 60s
  - never-reports-unreachable: sleeper
  - agreed: all
    at: 80s
    within: 15s
