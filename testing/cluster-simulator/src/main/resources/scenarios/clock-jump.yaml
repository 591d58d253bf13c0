name: clock-jump
description: Wall clocks jump one hour ahead and two hours back while nodes restart
nodes: 10
sizes: [3, 100]
minutes: 3
faults:
  - clock-jump: all
    by: 1h
    at: 20s
  - restart: 1
    after: 500ms
    at: 40s
  - clock-jump: all
    by: -2h
    at: 60s
  - restart: 1
    after: 500ms
    at: 80s
  - restart: 2
    after: 500ms
    at: 100s
expectations:
  - never-unreachable: not [1-2]
  - never-downed: not [1-2]
  - agreed: all
    at: 35s
  - agreed: all
    at: 41s
    within: 5s
  - agreed: all
    at: 81s
    within: 5s
  - agreed: all
    at: 101s
    within: 5s
