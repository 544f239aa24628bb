name: kill-storm
description: kill -9 and a quick restart, again and again, of any node, the leader or all; about 200 with --time-limit 8m

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: watch}

concurrency: 8
rate: 200
compactEvery: 15s
duration: 60s

faults:
  - {kind: kill, target: [random, random, random, leader, leader, all], at: 2s, every: 1s, for: 300ms}   # what a node takes to serve again comes on top
