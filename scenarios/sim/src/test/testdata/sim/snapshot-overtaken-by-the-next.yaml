# found: snapshots were deleted while they were sent, and the log behind them forgotten, so that a slow follower never arrived: liveness-commit, no change was acknowledged through it.
# commit: d708f73 (made smaller by hand, from seed 920013412: 46 faults and 4406 operations)
name: snapshot-overtaken-by-the-next
description: a member that comes back to a snapshot which takes longer to send than the next ones to come
cluster: {target: reference, nodes: 3, disk: 1024MiB, flags: {snapshot-count: 4}}
workloads:
  - {kind: set, share: 1, elementsPerSet: 400}
duration: 20s
rate: 40
concurrency: 4
timeout: 2s
compactEvery: 0s
seed: 7
faults:
  - {kind: kill, target: random, at: 5s, for: 5s}
simulation:
  network: {latencyMin: 1ms, latencyMean: 10ms}
  disk: {syncMean: 10ms}
  node: {catchUpEntries: 10, snapshotPart: 25}
  settleWithin: 15s
