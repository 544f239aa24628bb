# n2 is cut off from PostgreSQL while n1 compacts. Afterwards the watches on n2 skip what the compaction removed.
name: kine-skipped-events
cluster:
  target: kine:postgres
  nodes: 2
  flags: {client.plain-puts: false}
workloads: [{kind: register}, {kind: watch}]
concurrency: 4
rate: 100
timeout: 300ms
compactEvery: 500ms
duration: 10s
faults:
  - {kind: partition, target: n2, at: 2s, for: 4s}
