# Kubernetes documents that a read with resourceVersion=0 may return any old state. An API server that is cut off from
# etcd goes on answering such reads from its watch cache, so the run is INVALID.
name: kubernetes-stale-reads
cluster:
  target: kubernetes
  nodes: 2
  flags: {client.stale-reads: true}
workloads: [{kind: register}, {kind: readers}]
concurrency: 6
rate: 40
duration: 6s
faults:
  - {kind: partition, target: n1, at: 1s, for: 3s}
