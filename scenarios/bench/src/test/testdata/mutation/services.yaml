name: services
workloads:
  - {kind: lease, share: 2, held: 3, operationsPerLease: 12}
  - {kind: lock-service}
  - {kind: election, share: 2}
  - {kind: maintenance, share: 3}
concurrency: 7
rate: 70
compactEvery: 4s
duration: 10s
