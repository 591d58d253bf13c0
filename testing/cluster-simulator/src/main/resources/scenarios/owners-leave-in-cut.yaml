name: owners-leave-in-cut
description: A seed node leaves while another is cut off, and starts on its side; these two get the keys
nodes: 3
minutes: 3
ownership: true
faults:
  - cut: 2
    refuses: true
    at: 20s
    for: 25s
  - leave: 1
    at: 30s
  - cut: 0
    refuses: true
    at: 44s
  - start: 1
    at: 50s
expectations:
  - owned: "[1-2]"
    at: end
