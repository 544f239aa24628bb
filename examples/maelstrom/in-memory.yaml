name: counter-in-memory
description: the same counter without its file, so that a kill loses acknowledged adds

cluster:
  nodes: 3
  maelstrom:
    command: python3 counter.py --in-memory
    workload: g-counter
    recovery: 2s

duration: 5s
rate: 100
timeout: 1s

faults:
  - {kind: kill, target: all, at: 2s, for: 1s}
