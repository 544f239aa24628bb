name: operations
description: while clients write, an operator transfers the leadership, compacts and defragments the database, and restarts every node

workloads:
  - {kind: register}
  - {kind: readers, rate: 30}   # one client per node only reads, which exposes the stale reads of a deposed leader
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: watch}

concurrency: 8
rate: 200
duration: 36s

faults:
  - {kind: transfer-leader, target: leader, at: 4s, for: 1s}
  - {kind: snapshot, target: follower, at: 8s, for: 1s}
  - {kind: defragment, target: follower, at: 11s, for: 1s}
  - {kind: compact, target: leader, parameters: {keep: 50}, at: 15s, for: 1s}
  - {kind: defragment, target: leader, at: 17s, for: 1s}
  - {kind: rolling-restart, target: all, at: 20s, for: 8s}
  - {kind: transfer-leader, target: follower, at: 31s, for: 1s}
