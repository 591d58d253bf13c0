name: two-replicas-machine-lost
description: Of two replicas, the machine with the lower address is lost; the other one serves, and acts after 10 min
nodes: 2
minutes: 12
faults:
  - pause: 0
    at: 20s
expectations:
  - members: "[0-1]"
    at: 5m
  - primary: none
    at: 9m
  - agreed: 1
    at: 11m
  - max-rejoins: 0
    of: 1
