name: upgrade-in-container
parameters: {to: "2"}
cluster:
  compose: {file: compose.yaml, nodes: [store]}
  adapter: python3 ../../../../../examples/mistakes/adapter.py {host} {port}
  speaks: [lin-kv, g-set]
workloads: [{kind: set}]
concurrency: 3
rate: 50
duration: 1s
episodes:
  - name: an OOM kill and an upgrade
    steps:
      - {writes: 10}
      - {kind: memory-limit, for: 1s, parameters: {leave: 2MiB}}
      - {writes: 10}
      - {kind: upgrade, target: all, for: 100ms, parameters: {to: "image:localhost/store:{to}", back: false}}
