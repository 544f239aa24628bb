name: stale-http-store
description: the same store with a bug; its nodes answer for a second with what they read before
cluster:
  start: python3 store.py --stale --name {name} --host {host} --port {port} --peer-port {peer-port} --cluster {cluster} --data {data}
  adapter: python3 adapter.py {host} {port}
workloads: [{kind: register}]
rate: 100
duration: 10s
