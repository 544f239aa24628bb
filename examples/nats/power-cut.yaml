# NATS acknowledges a write before it is on disk, so a power cut of all nodes loses the last ones (nats-server 7564).
# With the default interval of two minutes, so short a run loses the whole bucket. With "always" it is VALID.
name: nats-power-cut
cluster:
  target: nats
  flags: {sync_interval: 5s}
workloads: [{kind: set}]
concurrency: 6
rate: 100
duration: 9s
faults:
  - {kind: power-cut, target: all, at: 6s, for: 1s, parameters: {state: nothing}}
