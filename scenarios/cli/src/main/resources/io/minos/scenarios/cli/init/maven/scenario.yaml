name: "NAME"
cluster:
  target: com.example.MyStore
  nodes: 3
  # hosts: namespaces     # if a node must listen at the address that it advertises
workloads:
  - {kind: com.example.Tally}
duration: 12s
storm: {kinds: [partition, pause, kill], for: 1ms..1s}
