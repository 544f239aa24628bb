name: kill-storm
description: a random node, the leader or all nodes are killed and quickly restarted, again and again; --time-limit 8m gives about 200 kills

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
  - {kind: kill, target: [random, random, random, leader, leader, all], at: 2s, every: 1s, for: 300ms}   # the next kill also waits until the node serves again
