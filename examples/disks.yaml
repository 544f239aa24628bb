name: disks
description: disks that are slow, fail, lose power and fill up; needs root
cluster: {disk: 192MiB}
workloads: [{kind: register}, {kind: txn}, {kind: set}, {kind: watch}]
duration: 28s
faults:
  - {kind: slow-disk, target: follower, at: 2s, for: 3s}
  - {kind: disk-error, target: follower, at: 6s, for: 2s}
  - {kind: power-cut, target: leader, at: 16s, for: 1s}
  - {kind: disk-full, target: follower, at: 21s, for: 3s}
