name: test-commands
description: shell scripts write keys through etcd's JSON gateway, and assert that none is lost
workloads: [{kind: test-commands, directory: test}]
rate: 10
duration: 10s
faults:
  - {kind: kill, target: leader, at: 2s, for: 1s}
  - {kind: partition, target: leader, at: 6s, for: 2s}
