name: leases-under-leader-kills
description: leases renewed, revoked and left to run out while one leader after the other is killed or paused beyond their time

workloads:
  - {kind: lease, share: 6, held: 8, ttlSeconds: 2}
  - {kind: register, share: 1}
  - {kind: watch}

concurrency: 8
rate: 150
duration: 42s

faults:
  - {kind: kill, target: leader, at: 3s, for: 2s}
  - {kind: pause, target: leader, at: 9s, for: 5s}     # a leader that wakes deposed must revoke nothing
  - {kind: kill, target: leader, at: 18s, for: 2s}
  - {kind: pause, target: leader, at: 24s, for: 5s}    # what follows is calm: all that is not renewed must go in time
