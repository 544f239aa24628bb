name: etcd-wal-gap
description: single writes to the WAL fail, at a member that saves snapshots all the time
cluster: {target: etcd, nodes: 1, flags: {snapshot-count: 1}}
workloads: [{kind: register}]
rate: 1000
concurrency: 16
duration: 30s
faults:
  - {kind: io-point, at: 1s, every: 2s, for: 500ms, optional: true, parameters: {call: write, file: "*.wal", action: eio, count: 7}}
