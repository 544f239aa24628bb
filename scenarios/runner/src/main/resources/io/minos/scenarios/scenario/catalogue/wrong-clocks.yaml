name: wrong-clocks
description: leases and locks are used while the wall clock of one node or of all nodes jumps forwards and backwards by minutes

workloads:
  - {kind: lease, share: 4, held: 8, ttlSeconds: 2}
  - {kind: lock, share: 2}
  - {kind: register, share: 1}

concurrency: 8
rate: 150
duration: 36s

faults:
  - {kind: clock-jump, target: leader, parameters: {by: 300s}, at: 3s, for: 6s}      # a lease that is granted now must expire on time after the clock is corrected
  - {kind: clock-jump, target: follower, parameters: {by: -300s}, at: 11s, for: 4s}
  - {kind: clock-jump, target: all, parameters: {by: -120s}, at: 17s, for: 6s}
