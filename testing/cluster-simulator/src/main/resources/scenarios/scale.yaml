name: scale
description: A large cluster forms, idles, admits another node, and loses 1 % of its nodes
nodes: 1000
sizes: [100, 200, 500, 2000, 5000, 10000]
duration: 30s
started: all except newcomer
started-scatter: 2s
measure-from: 15s
measure-until: 20s
groups:
  newcomer: random 1 of not seeds
  old: not seeds except newcomer
  victims: random 1% of old
faults:
  - start: newcomer
    at: 20s
  - crash: victims
    at: 25s
expectations:
  - agreed: all except newcomer
    at: 0s
    within: 15s
  - agreed: all
    at: 20s
    within: 5s
  - agreed: not victims
    at: 25s
    within: 5s
  - never-unreachable: not victims
