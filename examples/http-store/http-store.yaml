name: http-store
description: a store over HTTP, whose nodes are paused, killed and cut off
cluster:
  start: python3 store.py --name {name} --host {host} --port {port} --peer-port {peer-port} --cluster {cluster} --data {data}
  adapter: python3 adapter.py {host} {port}
workloads: [{kind: register}]
rate: 100
duration: 20s
faults:
  - {kind: pause, target: n2, at: 3s, for: 2s}
  - {kind: kill, target: n1, at: 8s, for: 2s}
  - {kind: partition, target: n3, at: 13s, for: 3s}
