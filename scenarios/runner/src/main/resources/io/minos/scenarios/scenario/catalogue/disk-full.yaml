name: disk-full
description: the store's quota fills up until it raises NOSPACE, the leader restarts, and space is freed; then a follower's disk is full

cluster:
  disk: 192MiB

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: watch}

concurrency: 6
rate: 200
duration: 32s

faults:
  - {kind: disk-full, target: leader, parameters: {quota: true}, at: 3s, for: 6s}
  - {kind: disk-full, target: follower, at: 18s, for: 6s}
