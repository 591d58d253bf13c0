name: pause-15s
description: A process is paused for 15 s; it does not report others as unreachable when it resumes
nodes: 10
sizes: [3, 100]
duration: 1m
groups:
  sleeper: random 1 of not 0
faults:
  - pause: sleeper
    at: 20s
    for: 15s
expectations:
  - max-detection-time: 5s
  - never-unreachable: not sleeper
  - never-downed: not sleeper
  - never-reports-unreachable: sleeper
  - agreed: all
    at: 35s
    within: 15s
