name: inventory
description: a store with operations and a model of its own; --set retries=1 plants a bug
parameters: {retries: 0}
cluster:
  start: >
    python3 store.py --name {name} --host {host} --port {port} --peer-port {peer-port} --cluster {cluster}
    --data {data} --retries {retries}
  adapter: python3 adapter.py {host}:{port}
  speaks: []
workloads:
  - {kind: stock, writes: [restock, reserve], reads: [level], model: python3 model.py}
duration: 8s
faults:
  - {kind: pause, target: n1, at: 2s, for: 2s}
  - {kind: kill, target: n1, at: 5s, for: 1s}
