# found: the harness asked a member for an answer that a change under way at the heal then removed: liveness-elect, it is down.
# commit: 8af3bff (shrunk from seed 21636: 27 faults and 1767 operations)
name: removed-while-settling
description: one member replaced after the other, the last as the load ends
cluster: {target: reference, nodes: 3, disk: 1024MiB}
workloads:
  - {kind: register, share: 2, keys: 1, operationsPerKey: 25}
duration: 19.774s
rate: 12
concurrency: 1
timeout: 4.3s
compactEvery: 0s
seed: 807530839
faults:
  - {kind: member-replace, target: random, parameters: {learner: false}, at: 19.6039s, for: 100ms}
  - {kind: member-replace, target: random, parameters: {learner: true}, at: 21.3939s, for: 100ms}
simulation:
  network: {latencyMean: 14ms}
  disk: {capacity: 0}
  node: {appendMax: 110, inflightMax: 1}
  settleWithin: 60s
  leases: 0
  operationsMax: 226
