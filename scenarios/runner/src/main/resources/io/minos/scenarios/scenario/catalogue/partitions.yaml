name: partitions
description: the leader is partitioned, then a follower, and then links are cut in only one direction, each way

workloads:
  - {kind: register}
  - {kind: readers, rate: 30}   # one client per node only reads, which exposes the stale reads of a deposed leader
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
