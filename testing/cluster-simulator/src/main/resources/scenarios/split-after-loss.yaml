name: split-after-loss
description: Links degrade before they break; the side with the seed nodes acts, and the other side rejoins up to twice
nodes: 5
sizes: [10]
minutes: 3
groups:
  majority: "[0%-60%]"
  minority: not majority
faults:
  - loss: minority
    with: majority
    rate: 80%
    at: 20s
    for: 10s
  - cut: minority
    at: 30s
    for: 1m
expectations:
  - primary: majority
    at: 80s
  - max-rejoins: 2
    of: minority
  - agreed: all
    at: 90s
    within: 15s
