name: group-commit
parameters: {order: correct}
cluster:
  nodes: 1
  start: python3 group_commit.py {host} {port} {data} log {order}
  adapter: python3 ../../../../../examples/mistakes/adapter.py {host} {port}
  speaks: [lin-kv, g-set]
workloads: [{kind: set}]
concurrency: 6
rate: 200
duration: 5s
faults:
  - {kind: power-cut, parameters: {state: nothing}, at: 1s, for: 100ms}
  - {kind: power-cut, parameters: {state: nothing}, at: 2s, for: 100ms}
  - {kind: power-cut, parameters: {state: nothing}, at: 3s, for: 100ms}
  - {kind: power-cut, parameters: {state: nothing}, at: 4s, for: 100ms}
