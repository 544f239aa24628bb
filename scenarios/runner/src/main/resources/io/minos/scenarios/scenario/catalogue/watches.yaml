name: watches
description: many short watches start at past, compacted and future revisions, on nodes that lag or have restarted from a snapshot

workloads:
  - {kind: register}
  - {kind: api, largeValues: true, revisionsInWrites: false}   # large values make responses that must be split
  - {kind: watch, streams: 7, old: 4, restartEvery: 1s, perStream: 4, slow: 1, future: true, askProgress: true, negative: true}

concurrency: 12
rate: 200
compactEvery: 20s
duration: 36s

faults:
  - {kind: partition, target: follower, at: 8s, for: 6s}
  - {kind: kill, target: all, at: 24s, for: 300ms}   # the nodes restart from snapshots that are newer than the compaction
