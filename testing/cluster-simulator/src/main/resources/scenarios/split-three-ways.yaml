name: split-three-ways
description: Of three sides, the one with the seed nodes acts, although it has no majority; all nodes merge after the heal
nodes: 10
sizes: [100]
minutes: 3
groups:
  first: "[0%-40%]"
  second: "[40%-70%]"
  third: "[70%-100%]"
faults:
  - cut: first
    at: 20s
    for: 1m
  - cut: second
    with: third
    at: 20s
    for: 1m
expectations:
  - primary: first
    at: 70s
  - max-out-of-service: 3s
    from: 10s
  - agreed: all
    at: 80s
    within: 30s
