name: owners-freeze
description: The leader and another owner are paused for a minute, and rejoin
nodes: 5
minutes: 2
ownership: true
seed-nodes: all
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 20s
  - pause: "[0-1]"
    at: 40s
    for: 1m
expectations:
  - owned: "[2-4]"
    at: 40s
    within: 14s
  - owned: all
    at: 110s
    within: 5s
