name: slow-receiver
description: A node reads only 1 KB/s; the bytes that wait for it are bounded, and other members are not affected
nodes: 10
sizes: [3, 100]
minutes: 5
groups:
  slow: random 1 of not 0
faults:
  - slow-receiver: slow
    bytes-per-second: 1KB
    at: 20s
    for: 3m
  - restart: random 1 of not slow
    leaves: true
    after: 2s
    at: 60s
    every: 20s
    times: 4
expectations:
  - max-queue: 1MB
  - never-downed: not slow
  - agreed: all
    at: 200s
    within: 1m
