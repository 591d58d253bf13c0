name: machine-lost-and-restarts
description: The machine of one of three seed nodes is lost while the other two restart repeatedly
nodes: 3
minutes: 10
faults:
  - cut: 0
    at: 20s
  - restart: 1
    after: 8s
    at: 20s
  - restart: 2
    after: 2s
    at: 2m
  - restart: 1
    after: 2s
    at: 5m
expectations:
  - agreed: "[1-2]"
    at: 40s
    within: 15s
  - agreed: "[1-2]"
    at: 122s
    within: 10s
  - agreed: "[1-2]"
    at: 302s
    within: 10s
  - max-rejoins: 0
    of: "[1-2]"
