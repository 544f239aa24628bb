# NATS in its safest configuration, under partitions, kills and pauses. An election takes 4 to 9 s.
name: nats-safe
cluster:
  target: nats
  flags: {sync_interval: always}
workloads: [{kind: register}, {kind: set}, {kind: sessions}, {kind: watch}]
concurrency: 8
rate: 100
duration: 24s
faults:
  - {kind: partition, target: [leader, random], at: 2s, for: 8s}
  - {kind: kill, target: [leader, random, all], at: 13s, for: 1s}
  - {kind: pause, target: [leader, random], at: 18s, for: 3s}
