name: pauses
description: processes stopped and continued, as a long garbage collection or a suspended machine would

workloads:
  - {kind: register}
  - {kind: readers, rate: 30}   # at each node, a process that only reads: it finds who answers on his own authority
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
