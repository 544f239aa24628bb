name: kills
description: leaders and followers are killed and restarted, and once the whole cluster is

workloads:
  - {kind: register}
  - {kind: readers, rate: 30}   # one client per node only reads, which exposes the stale reads of a deposed leader
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: kubernetes, share: 2, operationsPerCompaction: 400}
  - {kind: watch}

concurrency: 8
rate: 200
duration: 42s

faults:
  - {kind: kill, target: leader, at: 3s, for: 3s}
  - {kind: kill, target: follower, at: 12s, for: 3s}
  - {kind: kill, target: leader, at: 21s, for: 3s}
  - {kind: kill, target: all, at: 31s, for: 2s}
