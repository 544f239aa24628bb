name: locks-under-pauses
description: locks by etcd's recipe while nodes are paused for longer than the leases, and holders doze; fences must hold

workloads:
  - {kind: lock, share: 6, locks: 2, contendersPerLock: 3, ttlSeconds: 2, dozePercent: 10, strict: false}   # strict: unfenced writes count as well
  - {kind: register, share: 1}
  - {kind: watch}

concurrency: 8
rate: 150
duration: 36s

faults:
  - {kind: pause, target: leader, at: 3s, for: 5s}
  - {kind: pause, target: follower, at: 13s, for: 5s}
  - {kind: pause, target: leader, at: 23s, for: 5s}
