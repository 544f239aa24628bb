name: io-points
description: crashes, errors and delays at single system calls
cluster: {target: etcd, disk: 256MiB}
workloads: [{kind: register}, {kind: txn}, {kind: watch}]
duration: 12s
faults:
  - {kind: io-point, at: 2s, for: 1s, parameters: {during: defragmentation, call: rename, file: "db.tmp.*", position: after}}
  - {kind: io-point, at: 4s, for: 1s, parameters: {action: torn-write, file: "*.wal", count: 3}}
  - {kind: io-point, at: 6s, for: 1s, parameters: {action: eio, call: fdatasync, file: member/snap/db}}
  - {kind: io-point, at: 8s, for: 1s, parameters: {action: power-cut, during: start, call: fdatasync, count: 2}}
  - {kind: io-point, target: leader, at: 10s, for: 1s, parameters: {action: delay, delay: 800ms, call: fdatasync, file: "*.wal"}}
