# found: a proposal forwarded to the leader arrived twice and was applied twice. Raft takes duplicates for what they are, a
# client's command does not: the network of the world now repeats everything but proposals, as a connection would.
# commit: 0338047 (shrunk from seed 8: 33 faults and 8867 operations)
name: proposal-delivered-twice
description: two clients on one key, messages now and then twice
cluster: {target: reference, nodes: 3, disk: 1024MiB}
workloads:
  - {kind: register, share: 3, keys: 1, operationsPerKey: 39}
duration: 2s
rate: 100
concurrency: 2
timeout: 1.6s
compactEvery: 0s
seed: 839785587
simulation:
  network: {duplication: 0.3}
  disk: {capacity: 0}
  clocks: {wakeMax: 0.33ms}
  settleWithin: 60s
  leases: 0
