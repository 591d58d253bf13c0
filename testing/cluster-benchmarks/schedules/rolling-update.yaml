name: rolling-update
description: The nodes leave one after the other within 20 s, and each starts again after 3 s
nodes: 3
minutes: 2
faults:
  - restart: all
    leaves: true
    after: 3s
    over: 20s
    at: 20s
