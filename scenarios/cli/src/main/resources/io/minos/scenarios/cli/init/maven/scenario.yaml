name: "NAME"
cluster:
  target: com.example.MyStore
  nodes: 3
  # hosts: namespaces     # if a node must listen at the address that it advertises
workloads:
  - {kind: com.example.Tally}
duration: 12s
faults:
  - {kind: partition, target: n3, at: 2s, for: 2s}
  - {kind: kill, target: n1, at: 6s, for: 1s}
