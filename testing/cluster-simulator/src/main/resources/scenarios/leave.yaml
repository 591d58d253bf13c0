name: leave
description: Some members leave; they are removed everywhere and their processes stop
nodes: 10
sizes: [5, 100]
duration: 1m
groups:
  leaving: random 20%
faults:
  - leave: leaving
    at: 20s
expectations:
  - stopped: leaving
    at: 20s
    within: 5s
  - agreed: not leaving
    at: 20s
    within: 5s
  - never-downed: all
  - never-unreachable: all
