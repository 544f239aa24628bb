name: short-memory
parameters: {mode: rename}
cluster:
  nodes: 1
  start: python3 store.py {host} {port} {data} {mode}
  adapter: python3 ../../../../../examples/mistakes/adapter.py {host} {port}
  speaks: [lin-kv, g-set]
workloads: [{kind: set}]
concurrency: 3
rate: 50
duration: 2s
faults: [{kind: memory-limit, afterOperations: 20, for: 1s, parameters: {leave: 2MiB}}]
