name: partitions
description: the leader cut off, a follower cut off, and one-way cuts in both directions

workloads:
  - {kind: register}
  - {kind: readers, rate: 30}   # at each node, a process that only reads: it finds who answers on his own authority
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: watch}

concurrency: 8
rate: 200
duration: 42s

faults:
  - {kind: partition, target: leader, at: 3s, for: 6s}
  - {kind: partition, target: follower, at: 13s, for: 6s}
  - {kind: partition-one-way, target: leader, parameters: {direction: out}, at: 23s, for: 6s}
  - {kind: partition-one-way, target: leader, parameters: {direction: in}, at: 33s, for: 6s}
