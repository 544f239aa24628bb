name: pauses
description: nodes are paused and resumed, as by a long garbage collection or a suspended machine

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
duration: 32s

faults:
  - {kind: pause, target: leader, at: 3s, for: 5s}
  - {kind: pause, target: follower, at: 13s, for: 5s}
  - {kind: pause, target: leader, at: 23s, for: 5s}
