name: owners-restart-behind-cut
description: The first of two seed nodes leaves and starts again behind a cut; it gets no keys
nodes: 2
minutes: 2
ownership: true
faults:
  - leave: 0
    at: 20s
  - cut: 0
    refuses: true
    at: 35s
  - start: 0
    at: 36s
expectations:
  - owned: 1
    at: end
