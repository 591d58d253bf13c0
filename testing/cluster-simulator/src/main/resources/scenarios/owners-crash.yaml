name: owners-crash
description: The leader and another owner are killed; the other members take over when the leases have expired
nodes: 5
minutes: 2
ownership: true
seed-nodes: all
started: "[0-2]"
faults:
  - start: "[3-4]"
    at: 20s
  - crash: "[0-1]"
    at: 40s
expectations:
  - owned: "[2-4]"
    at: 40s
    within: 11s
