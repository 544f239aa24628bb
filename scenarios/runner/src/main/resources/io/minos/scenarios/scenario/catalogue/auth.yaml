name: auth
description: users' permissions change while members are partitioned or killed, and then catch up from a snapshot

workloads:
  - {kind: auth, share: 6}
  - {kind: register, share: 2}
  - {kind: watch, streams: 2}

concurrency: 9
rate: 400
duration: 36s

faults:
  - {kind: partition, target: follower, at: 4s, for: 6s}   # long enough that the follower needs a snapshot
  - {kind: kill, target: follower, at: 14s, for: 5s}
  - {kind: partition, target: leader, at: 23s, for: 3s}
  - {kind: kill, target: all, at: 30s, for: 500ms}
