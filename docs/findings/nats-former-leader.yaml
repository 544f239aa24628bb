# The leader is cut off until another one is elected, and comes back while it still takes itself for the leader.
name: nats-former-leader
cluster:
  target: nats
  flags: {sync_interval: always}
workloads: [{kind: register}]
concurrency: 24
rate: 200
timeout: 1s
duration: 15s
faults:
  - {kind: partition, target: leader, at: 1s, for: 12s}
