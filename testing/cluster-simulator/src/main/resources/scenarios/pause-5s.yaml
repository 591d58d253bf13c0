name: pause-5s
description: A process is paused for 5 s; it does not report others as unreachable when it resumes
nodes: 10
sizes: [3, 100]
duration: 1m
groups:
  sleeper: random 1 of not 0
faults:
  - pause: sleeper
    at: 20s
    for: 5s
expectations:
  - never-unreachable: not sleeper
  - never-downed: all
  - never-reports-unreachable: sleeper
  - agreed: all
    at: 25s
    within: 15s
