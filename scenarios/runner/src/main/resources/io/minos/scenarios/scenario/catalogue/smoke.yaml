name: smoke
description: five workloads, no faults, 10 s; for a first look and for CI

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: watch}

concurrency: 6
rate: 200
duration: 10s
compactEvery: 4s
