name: replay
description: Frames of removed incarnations are replayed; they are rejected and change no state
nodes: 10
sizes: [100]
minutes: 3
faults:
  - crash: 7
    at: 20s
  - replay: 7
    at: 40s
    every: 10s
    times: 3
  - pause: 8
    at: 20s
    for: 1m
  - replay: 8
    at: 110s
    every: 10s
    times: 3
expectations:
  - removed: 7
    at: 35s
  - removed: 7
    at: end
  - downed: "[7-8]"
  - never-unreachable: not [7-8]
  - agreed: not 7
    at: 100s
  - agreed: not 7
    at: end
