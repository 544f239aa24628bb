name: leader-changes
description: leaders that come back with entries that nobody else has, and leaders that do not know yet what is committed

workloads:
  - {kind: register}
  - {kind: readers, rate: 40}
  - {kind: txn}
  - {kind: lease, share: 1, ttlSeconds: 8}   # longer than an election, so the next leader has to keep them

concurrency: 24       # what they have under way at a leader that is cut off stays in its log
rate: 200
timeout: 1s
duration: 36s

faults:
  # Far from each other, followers hear of a commit long after the client has.
  - {kind: latency, target: all, parameters: {latency: 60ms}, at: 1s, for: 11s}
  - {kind: partition, target: leader, at: 3s, for: 2s}
  - {kind: partition, target: leader, at: 6500ms, for: 2s}
  - {kind: partition, target: leader, at: 10s, for: 2s}
  # It sleeps through the election, and wakes where nobody can tell it.
  - {kind: pause, target: leader, at: 14s, for: 2s}
  - {kind: partition, target: leader, at: 14s, for: 3500ms}
  # No client reaches the next leader, so the old one comes back with the longer log. Each line hits another follower.
  - {kind: client-partition, target: follower, at: 19s, for: 5s}
  - {kind: client-partition, target: follower, at: 19s, for: 5s}
  - {kind: partition, target: leader, at: 20s, for: 2500ms}
  # The same, and when it comes back its successor is gone.
  - {kind: client-partition, target: follower, at: 27s, for: 7s}
  - {kind: client-partition, target: follower, at: 27s, for: 7s}
  - {kind: partition, target: leader, at: 28s, for: 3s}
  - {kind: pause, target: leader, at: 30500ms, for: 3s}
