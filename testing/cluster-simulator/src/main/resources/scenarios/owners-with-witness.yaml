name: owners-with-witness
description: Of two replicas with a witness, the leader is killed
nodes: 2
minutes: 2
ownership: true
settings:
  clusterboot.quorum.mode: witness
faults:
  - crash: 0
    at: 40s
expectations:
  # The limit is the sum of these steps, in ms:
  #   2550  the vote of node 1 is bound to the leader (LeaseTimes.bound)
  #    100  node 1 requests its own vote again (Votes.RETRY_MS)
  #   1300  the slowest answer of the simulated witness (50 + Witness.timeout / 2)
  #   7650  the work of former owners ends (LeaseTimes.end)
  #     50  the leader checks the waiting keys (Coordinator.RETRY_MS)
  #    800  the simulation may lose the grant, which the next report repeats (LeaseTimes.RENEWAL_MS)
  #     50  messages, the drift of the clocks and the interval of this check
  - owned: 1
    at: 40s
    within: 12500ms
