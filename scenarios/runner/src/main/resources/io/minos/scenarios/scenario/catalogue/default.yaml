name: default
description: registers, sets, transactions, watches and arbitrary requests under twelve faults, one after the other (about 40 s)

cluster:
  target: reference
  disk: 192MiB          # the size of each node's file system; the store's quota is a twelfth of it

workloads:
  - {kind: register, share: 4, keys: 5, operationsPerKey: 120}
  - {kind: readers, rate: 30}   # one client per node only reads, which exposes the stale reads of a deposed leader
  - {kind: set, share: 2, elementsPerSet: 300}
  - {kind: txn, share: 2, groups: 3, keysPerGroup: 3, transactionsPerGroup: 60}
  - {kind: api}                 # arbitrary requests of etcd's KV API, on ten keys that live for the whole run
  - {kind: maintenance}         # compares the members' hashes, reads their status, and adds and removes a learner
  - {kind: sessions}            # each client writes on one node, and reads its write on the next
  - {kind: watch, streams: 6, old: 2, perStream: 3, slow: 1}

concurrency: 24
rate: 900               # operations a second
timeout: 3s
compactEvery: 10s
duration: 20s

faults:                 # injecting and healing take time too, so the run lasts longer than its duration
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
  - {kind: disk-full, target: leader, parameters: {quota: true}, at: 14500ms, for: 500ms}   # raises the alarm NOSPACE, and restarts the leader under that alarm
