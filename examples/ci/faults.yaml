# Workloads that your store does not support are skipped. The faults need no privileges.
name: pull-request
description: all nodes crash, and then a storm cuts them off, pauses them and kills them
workloads:
  - {kind: register, share: 3}
  - {kind: readers, rate: 20}
  - {kind: set}
  - {kind: txn}
  - {kind: api, share: 4}
  - {kind: watch}
concurrency: 12
rate: 150
timeout: 2s
duration: 19s
faults:
  - {kind: kill, target: all, at: 2s, for: 500ms}
storm:
  kinds: [partition, pause, kill]
