name: zookeeper-full-disk
description: n1's disk is full for a moment; then n1 and n2 acknowledge writes, and n1 and n3 form the next quorum
cluster: {target: zookeeper, nodes: 3, disk: 32MiB}
workloads: [{kind: set}]
rate: 100
concurrency: 6
timeout: 1s
duration: 22s
faults:
  - {kind: disk-full, target: n1, at: 1s, for: 2s}
  - {kind: kill, target: n3, at: 7s, for: 5s}
  - {kind: kill, target: n2, at: 11s, for: 10s}
  - {kind: kill, target: n1, at: 11.5s, for: 500ms}
