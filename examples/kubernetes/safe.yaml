# Two API servers in front of three members of etcd. The leader is etcd's.
name: kubernetes-safe
cluster: {target: kubernetes, nodes: 2}
workloads: [{kind: register}, {kind: set}, {kind: sessions}, {kind: watch}]
concurrency: 6
rate: 40
duration: 16s
faults:
  - {kind: partition, target: [leader, n1], at: 2s, for: 3s}
  - {kind: kill, target: [leader, n2], at: 7s, for: 1s}
  - {kind: pause, target: [leader, n1], at: 11s, for: 2s}
