name: crash-in-defragmentation
description: a kill before the rename that ends a defragmentation
workloads: [{kind: register}, {kind: txn}]
duration: 5s
faults:
  - {kind: io-point, at: 2s, for: 1s, parameters: {during: defragmentation, call: rename, file: "db.tmp.*"}}
