name: default
description: registers, sets, transactions, watches and arbitrary requests under twelve faults, one after the other (about 40 s)

cluster:
  target: reference
  disk: 192MiB          # each node's own file system, and twelve times its quota

workloads:
  - {kind: register, share: 4, keys: 5, operationsPerKey: 120}
  - {kind: readers, rate: 30}   # at each node, a process that only reads: it finds who answers on his own authority
  - {kind: set, share: 2, elementsPerSet: 300}
  - {kind: txn, share: 2, groups: 3, keysPerGroup: 3, transactionsPerGroup: 60}
  - {kind: api}                 # any request of etcd's KV API, on ten keys that live for the whole run
  - {kind: maintenance}         # hashes compared between members, the status, and a learner that comes and goes
  - {kind: sessions}            # clients that go from node to node
  - {kind: watch, streams: 6, old: 2, perStream: 3, slow: 1}

concurrency: 12
rate: 300               # operations a second
timeout: 3s
compactEvery: 10s
duration: 27s

faults:                 # the time that injecting and healing take comes on top
  - {kind: partition, target: leader, at: 1s, for: 2500ms}
  - {kind: kill, target: leader, at: 4s, for: 300ms}
  - {kind: latency, target: all, parameters: {latency: 20ms, jitter: 10ms}, at: 5s, for: 500ms}
  - {kind: pause, target: leader, at: 5700ms, for: 2s}
  - {kind: partition, target: follower, at: 8s, for: 500ms}
  - {kind: partition-one-way, target: leader, at: 8700ms, for: 2500ms}
  - {kind: pause, target: follower, at: 11500ms, for: 400ms}
  - {kind: partition-one-way, target: follower, at: 12s, for: 400ms}
  - {kind: pause, target: leader, at: 12600ms, for: 300ms}
  - {kind: latency, target: leader, parameters: {latency: 50ms}, at: 13s, for: 400ms}
  - {kind: partition, target: leader, at: 13500ms, for: 500ms}
  - {kind: disk-full, target: leader, parameters: {quota: true}, at: 14500ms, for: 500ms}   # NOSPACE, and a restart under it
