name: transactions
description: contending transactions under a kill, a pause and a partition, 24 s

workloads:
  - {kind: list-append, share: 5}
  - {kind: txn, share: 3, groups: 1}
  - {kind: predicate}
  - {kind: bank}
  - {kind: long-fork, share: 1}
  - {kind: register, keys: 2}
  - {kind: set, share: 1, elementsPerSet: 100}
  - {kind: counter, share: 1}

concurrency: 30
rate: 300
timeout: 2s
duration: 24s

faults:
  - {kind: kill, target: leader, at: 4s, for: 2s}
  - {kind: pause, target: leader, at: 11s, for: 3s}
  - {kind: partition, target: leader, at: 17s, for: 3s}
