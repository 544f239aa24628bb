name: mistakes
description: a store with the mistake that --set mistake=NAME chooses; --set correct=true runs its correct twin
parameters: {mistake: no-directory-sync, correct: "false"}
cluster:
  nodes: 1
  start: python3 store.py {host} {port} {data} {mistake} {correct}
  adapter: python3 adapter.py {host} {port}
  speaks: [lin-kv, delete, g-set]
workloads: [{kind: set}]
concurrency: 3
rate: 100
duration: 5s
faults:
  - {kind: disk-error, at: 1s, for: 200ms}
  - {kind: power-cut, at: 3s, for: 200ms}
