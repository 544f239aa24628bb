# Latency, loss, a partition and a power cut in one run, and for two seconds all at once.
# Each node has a network namespace, where all its traffic runs into the faults.
#   ./minos run examples/everything.yaml [--target etcd]
name: everything
cluster:
  hosts: namespaces
workloads: [{kind: register}, {kind: set}]
duration: 20s
faults:
  - {kind: latency, target: all, at: 1s, for: 16s, parameters: {latency: 20ms, jitter: 5ms}}
  - {kind: loss, target: all, at: 3s, for: 14s, parameters: {rate: 0.03}}
  - {kind: partition, target: n1, at: 6s, for: 7s}
  - {kind: power-cut, target: n2, at: 10s, for: 2s}
