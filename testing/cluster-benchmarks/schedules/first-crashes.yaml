name: first-crashes
description: The first seed node, which is the leader, is killed and stays away
nodes: 3
minutes: 2
faults:
  - crash: 0
    at: 20s
