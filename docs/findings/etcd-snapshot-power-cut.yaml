name: etcd-snapshot-power-cut
description: a member catches up by a snapshot, and loses power just after it has closed its old database
cluster:
  target: etcd
  flags: {snapshot-count: 100, experimental-snapshot-catchup-entries: 5}
workloads: [{kind: register}]
rate: 30
concurrency: 4
duration: 20s
faults:
  - {kind: partition, target: n1, at: 1s, for: 11s}
  - {kind: power-cut, at: 11s, when: {logLine: closed old backend file}, for: 500ms, parameters: {state: ext4}}
