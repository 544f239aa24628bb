name: kills
description: leaders and followers killed and started again, and once the whole cluster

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
duration: 42s

faults:
  - {kind: kill, target: leader, at: 3s, for: 3s}
  - {kind: kill, target: follower, at: 12s, for: 3s}
  - {kind: kill, target: leader, at: 21s, for: 3s}
  - {kind: kill, target: all, at: 31s, for: 2s}
