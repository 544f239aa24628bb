name: api
description: arbitrary requests of etcd's KV API, with large values and ten compactions a second, under partitions and kills

workloads:
  - {kind: api, share: 6, keys: 16, largeValues: true}
  - {kind: register, share: 1}
  - {kind: watch, streams: 4, old: 2, restartEvery: 1s}

concurrency: 9
rate: 400
compactEvery: 100ms
duration: 30s

faults:
  - {kind: partition, target: leader, at: 4s, for: 4s}
  - {kind: kill, target: follower, at: 12s, for: 3s}
  - {kind: kill, target: all, at: 21s, for: 300ms}
