name: owners-factor-lowered
description: The seed node restarts with a lower timeout factor while owners are cut off; it waits for their leases
nodes: 4
minutes: 2
ownership: true
seed-nodes: 0
settings:
  clusterboot.timeout-factor: 4
faults:
  - cut: 0
    at: 1m
  - restart: 0
    after: 2s
    settings:
      clusterboot.timeout-factor: 1
      clusterboot.former-timeout-factor: 4
    at: 1m
expectations:
  - owned: 0
    at: end
