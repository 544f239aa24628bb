name: crash-before-wal
description: kills of a single member whose write to the WAL is late
cluster: {nodes: 1}
workloads: [{kind: register}, {kind: set}]
duration: 12s
faults:
  - {kind: io-point, at: 1s, every: 1500ms, for: 300ms, optional: true, parameters: {call: write, file: "*.wal", count: 20, delay: 10ms}}
