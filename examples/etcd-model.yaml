# Compares the model of etcd with one member, request by request:
#   minos run examples/etcd-model.yaml --target etcd --seeds 1..10
name: etcd-model
description: arbitrary requests from one client to one member, without faults

cluster:
  target: etcd
  nodes: 1
  flags: {unsafe-no-fsync: true, snapshot-count: 10000}

workloads:
  - {kind: api, keys: 16, largeValues: true}

concurrency: 1          # no two requests overlap, so each has exactly one right response
rate: max
compactEvery: 100ms
duration: 30s
