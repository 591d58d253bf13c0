name: second-crashes
description: The second seed node is killed and stays away
nodes: 3
minutes: 2
faults:
  - crash: 1
    at: 20s
