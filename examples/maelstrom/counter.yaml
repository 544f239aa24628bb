name: counter
description: a gossiping counter in Maelstrom's protocol, which keeps its state in its data directory

cluster:
  nodes: 3
  maelstrom:
    command: python3 counter.py
    workload: g-counter
    recovery: 2s

duration: 10s
rate: 100
timeout: 1s

faults:
  - {kind: partition, target: random, at: 1s, for: 2s}
  - {kind: loss, target: all, parameters: {rate: 0.3}, at: 2s, for: 3s}
  - {kind: pause, target: random, at: 4s, for: 1s}
  - {kind: kill, target: all, at: 7s, for: 1s}
