# Clients create keys and list them, on one kine. No fault is needed.
name: kine-incomplete-list
cluster:
  target: kine:postgres
  nodes: 1
  flags: {client.plain-puts: false}
workloads: [{kind: set}]
concurrency: 16
rate: max
duration: 5s
