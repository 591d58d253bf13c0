name: others-leave
description: All nodes but the first one leave within 2 s
nodes: 3
minutes: 2
faults:
  - leave: not 0
    over: 2s
    at: 20s
