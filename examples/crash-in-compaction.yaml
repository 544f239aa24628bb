name: crash-in-compaction
description: kills between the commits of compactions, under a light load
cluster: {flags: {experimental-compaction-batch-limit: 1}}
workloads: [{kind: txn, groups: 1, keysPerGroup: 2, transactionsPerGroup: 1000}]
rate: 8
concurrency: 3
duration: 55s
compactEvery: 0s
faults:
  - {kind: io-point, target: follower, at: 2s, every: 1s, for: 100ms, optional: true, parameters: {during: compaction, call: fdatasync, file: "snap/db", count: 4, position: after}}
  - {kind: io-point, target: follower, at: 2s, every: 1s, for: 100ms, optional: true, parameters: {during: compaction, call: fdatasync, file: "snap/db", count: 6, position: after}}
  - {kind: io-point, target: follower, at: 2s, every: 1s, for: 100ms, optional: true, parameters: {during: compaction, call: fdatasync, file: "snap/db", count: 8, position: after}}
  - {kind: io-point, target: follower, at: 2s, every: 1s, for: 100ms, optional: true, parameters: {during: compaction, call: fdatasync, file: "snap/db", count: 10, position: after}}
  - {kind: io-point, target: follower, at: 2s, every: 1s, for: 100ms, optional: true, parameters: {during: compaction, call: fdatasync, file: "snap/db", count: 12, position: after}}
