name: power-cuts
description: the whole cluster loses power while its followers have slow disks, and then only the leader loses power

cluster:
  disk: 192MiB

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: watch}

concurrency: 8
rate: 200
duration: 42s

# A follower that acknowledges entries before it has synced them loses them when all nodes lose power. The slower its
# syncs are, the more it loses. Of two equal lines, each hits another follower.
faults:
  - {kind: slow-disk, target: follower, parameters: {factor: 50}, at: 2s, for: 4s}
  - {kind: slow-disk, target: follower, parameters: {factor: 50}, at: 2s, for: 4s}
  - {kind: power-cut, target: all, at: 5s, for: 1s}
  - {kind: slow-disk, target: follower, parameters: {factor: 50}, at: 16s, for: 4s}
  - {kind: slow-disk, target: follower, parameters: {factor: 50}, at: 16s, for: 4s}
  - {kind: power-cut, target: all, at: 19s, for: 1s}
  - {kind: power-cut, target: leader, at: 32s, for: 3s}
