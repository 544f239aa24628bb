name: leases-under-leader-kills
description: leases are renewed, revoked or left to expire, while one leader after another is killed, or paused for longer than the leases last

workloads:
  - {kind: lease, share: 6, held: 8, ttlSeconds: 2}
  - {kind: register, share: 1}
  - {kind: watch}

concurrency: 8
rate: 150
duration: 42s

faults:
  - {kind: kill, target: leader, at: 3s, for: 2s}
  - {kind: pause, target: leader, at: 9s, for: 5s}     # a leader that was deposed during its pause must not revoke any lease
  - {kind: kill, target: leader, at: 18s, for: 2s}
  - {kind: pause, target: leader, at: 24s, for: 5s}    # no fault follows, so every lease that is not renewed must expire on time
