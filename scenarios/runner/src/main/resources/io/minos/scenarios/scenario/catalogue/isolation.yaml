name: isolation
description: contending transactions on lists, registers, rows and accounts, no faults, 15 s

workloads:
  - {kind: list-append, share: 5, maxTxnLength: 6}
  - {kind: txn, share: 3, groups: 1}
  - {kind: predicate}
  - {kind: bank}
  - {kind: long-fork, share: 1}
  - {kind: register, keys: 2}
  - {kind: set, share: 1, elementsPerSet: 100}
  - {kind: counter, share: 1}

concurrency: 30
rate: 400
duration: 15s
