name: valkey-cluster
description: three shards, each with one replica
cluster:
  nodes: 6
  hosts: namespaces
  ports: [peer, client]
  lists: {all: {of: all, each: "{host}:{port}"}}
  start: >-
    valkey-server --bind {host} --port {port} --cluster-port {peer-port} --dir {data} --protected-mode no
    --cluster-enabled yes --cluster-node-timeout 1000 --appendonly yes --appendfsync always --repl-diskless-sync-delay 0
  setup: redis-cli --cluster create {all} --cluster-replicas 1 --cluster-yes
  ready: redis-cli -h {host} -p {port} ping
  leaders: sh -c "redis-cli -h {host} -p {port} cluster nodes | awk '/master/ && NF > 8'"
  adapter: python3 cluster_adapter.py {host} {port}
  version: valkey-server --version
  speaks: [lin-kv, g-set]
  profile: profile.yaml
# Replication is asynchronous, and the append-only file has no checksums. A node that is emptied after a damage has
# forgotten its cluster, and this file gives it no way to join.
promises:
  reads: eventual
  durable: false
  # These end a server, or can keep a primary silent until a replica takes over.
  lostUnder: [ends-process, cuts-links, -latency, stalls, fills-disk, fails-disk, skews-clock]
  except: [bit-flip, roll-back, torn-end, wipe]
workloads: [{kind: register}, {kind: set}]
rate: 100
duration: 20s
faults:
  - {kind: partition, target: leader, at: 3s, for: 5s}
  - {kind: kill, target: leader, at: 12s, for: 4s}
