name: ledger
cluster: {target: com.example.ledger.LedgerStore, nodes: 3, flags: {bug: none}}
workloads: [{kind: com.example.ledger.Ledger}]
duration: 25s
faults:
  - {kind: partition, target: leader, at: 2s, for: 4s}
  - {kind: kill, target: all, at: 10s, for: 1s}
