name: leader-changes
description: deposed leaders return with log entries that no other node has, and new leaders do not yet know which entries are committed

workloads:
  - {kind: register}
  - {kind: readers, rate: 40}
  - {kind: txn}
  - {kind: lease, share: 1, ttlSeconds: 8}   # the leases outlast an election, so the next leader must keep them

concurrency: 24       # many clients leave many uncommitted entries in the log of a partitioned leader
rate: 200
timeout: 1s
duration: 36s

faults:
  # With this latency, the followers learn of a commit long after the client does.
  - {kind: latency, target: all, parameters: {latency: 60ms}, at: 1s, for: 11s}
  - {kind: partition, target: leader, at: 3s, for: 2s}
  - {kind: partition, target: leader, at: 6500ms, for: 2s}
  - {kind: partition, target: leader, at: 10s, for: 2s}
  # The leader is paused during the election, and resumes in a partition, so it cannot learn that it was deposed.
  - {kind: pause, target: leader, at: 14s, for: 2s}
  - {kind: partition, target: leader, at: 14s, for: 3500ms}
  # No client reaches the next leader, so the old leader returns with the longer log. Each line hits another follower.
  - {kind: client-partition, target: follower, at: 19s, for: 5s}
  - {kind: client-partition, target: follower, at: 19s, for: 5s}
  - {kind: partition, target: leader, at: 20s, for: 2500ms}
  # The same again, but the new leader is paused when the old one returns.
  - {kind: client-partition, target: follower, at: 27s, for: 7s}
  - {kind: client-partition, target: follower, at: 27s, for: 7s}
  - {kind: partition, target: leader, at: 28s, for: 3s}
  - {kind: pause, target: leader, at: 30500ms, for: 3s}
