name: locks-under-pauses
description: clients follow etcd's lock recipe while nodes and lock holders pause for longer than the leases last; a late fenced write must fail

workloads:
  - {kind: lock, share: 6, locks: 2, contendersPerLock: 3, ttlSeconds: 2, dozePercent: 10, strict: false}   # with strict: true, a late unfenced write is a violation too
  - {kind: register, share: 1}
  - {kind: watch}

concurrency: 8
rate: 150
duration: 36s

faults:
  - {kind: pause, target: leader, at: 3s, for: 5s}
  - {kind: pause, target: follower, at: 13s, for: 5s}
  - {kind: pause, target: leader, at: 23s, for: 5s}
