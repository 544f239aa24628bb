name: storm
description: partitions, kills and slow links at once, each in a rhythm of its own; a majority of the five nodes is always there

cluster: {nodes: 5}

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: watch}

concurrency: 10
rate: 150
duration: 45s

faults:                                                                                   # at most one node is cut off and one dead
  - {kind: partition, target: [random, leader], at: 2s, every: 7s, for: 4s, overlaps: true}
  - {kind: kill, target: [random, leader], at: 4s, every: 5s, for: 2s, overlaps: true}
  - {kind: latency, target: random, parameters: {latency: 30ms, jitter: 30ms}, at: 3s, every: 8s, for: 5s, overlaps: true}

limits: {withoutSuccess: 20s}                                                             # so it has to serve all the while, but for elections
