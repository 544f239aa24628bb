name: slow-network
description: the leader's links have high latency and are then cut, and then all links have high latency

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: watch}

concurrency: 8
rate: 120
duration: 32s

faults:
  - {kind: latency, target: leader, parameters: {latency: 80ms, jitter: 40ms}, at: 3s, for: 7s}
  - {kind: partition, target: leader, at: 13s, for: 5s}
  - {kind: latency, target: all, parameters: {latency: 40ms, jitter: 40ms}, at: 22s, for: 7s}
