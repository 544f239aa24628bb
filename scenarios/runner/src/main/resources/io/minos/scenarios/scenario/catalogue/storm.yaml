name: storm
description: partitions, kills and latency overlap, each repeating at its own interval; a majority of the five nodes always stays up

cluster: {nodes: 5}

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: watch}

concurrency: 10
rate: 150
duration: 45s

faults:                                                                                   # at most one node is partitioned, and one is killed
  - {kind: partition, target: [random, leader], at: 2s, every: 7s, for: 4s, overlaps: true}
  - {kind: kill, target: [random, leader], at: 4s, every: 5s, for: 2s, overlaps: true}
  - {kind: latency, target: random, parameters: {latency: 30ms, jitter: 30ms}, at: 3s, every: 8s, for: 5s, overlaps: true}

limits: {withoutSuccess: 20s}                                                             # so the cluster must keep serving, except during elections
