# A power cut of one node in five loses acknowledged writes (nats-server 7567). n3, n4 and n5 acknowledge them, n3
# forgets them, and then it elects a leader with n1 and n2. With "sync_interval: always" the run is VALID.
name: nats-pauses-and-power-cut
cluster:
  target: nats
  nodes: 5
  flags: {sync_interval: 2m}
workloads: [{kind: set}]
concurrency: 10
rate: 100
duration: 40s
faults:
  - {kind: partition, target: "n1,n2", at: 2s, for: 15s}
  - {kind: power-cut, target: n3, at: 15s, for: 2s, parameters: {state: nothing}}
  - {kind: pause, target: "n4,n5", at: 16s, for: 20s}
