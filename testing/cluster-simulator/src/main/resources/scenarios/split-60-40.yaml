name: split-60-40
description: The 60 % with the seed nodes act; the other nodes serve, and rejoin once after the heal
nodes: 10
sizes: [5, 100]
minutes: 3
groups:
  majority: "[0%-60%]"
  minority: not majority
faults:
  - cut: majority
    at: 20s
    for: 1m
expectations:
  - agreed: majority
    at: 20s
    within: 35s
  - primary: majority
    at: 70s
  - max-out-of-service: 3s
    from: 10s
  - max-rejoins: 1
    of: minority
  - max-rejoins: 0
    of: majority
  - agreed: all
    at: 80s
    within: 15s
