# NATS documents that a direct get may be stale. Here clients take it for a linearizable read, so the run is INVALID.
name: nats-direct-gets
cluster:
  target: nats
  flags: {client.fence: false}
workloads: [{kind: register, keys: 1}, {kind: readers, rate: 100}]
concurrency: 6
rate: 40
timeout: 500ms
duration: 5s
faults:
  - {kind: partition, target: follower, at: 1s, for: 3s}
