name: swarm-1
description: "drawn from seed 1"
cluster: {target: reference, nodes: 1, disk: 1024MiB, flags: {election-timeout: 2000, experimental-watch-progress-notify-interval: 1000ms, heartbeat-interval: 100, quota-backend-bytes: 92000, snapshot-count: 700}}
workloads:
  - {kind: kubernetes, share: 4, objects: 12, informers: 4, operationsPerCompaction: 200}
duration: 2s
rate: 20
concurrency: 9
timeout: 1.6s
compactEvery: 0s
seed: 1
simulation:
  network: {latencyMin: 0.27ms, latencyMean: 10ms, loss: 0.03931}
  disk: {syncMean: 0.096ms}
  clocks: {wakeMax: 0.013ms}
  node: {catchUpEntries: 1, snapshotPart: 4100, appendMax: 110, inflightMax: 3, watchFragment: 2300}
  settleWithin: 60s
  leases: 2
  users: 0
  askProgressEvery: 0s
