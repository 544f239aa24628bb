name: etcd-operations
description: etcd behind an adapter, under each of its operator actions
parameters: {etcd: etcd}
cluster:
  name: etcd-adapter
  nodes: 3..5
  profile: profile.yaml
  lists:
    url: {of: self, each: "http://{host}:{peer-port}"}
    urls: {of: all, each: "{name}=http://{host}:{peer-port}", separator: ","}
  start: >-
    {etcd} --name {name} --data-dir {data} --logger zap {flags}
    --listen-client-urls http://{host}:{port} --advertise-client-urls http://{host}:{port}
    --listen-peer-urls http://{host}:{peer-port} --initial-advertise-peer-urls {url} --initial-cluster {urls}
  join: >-
    {etcd} --name {name} --data-dir {data} --logger zap {flags}
    --listen-client-urls http://{host}:{port} --advertise-client-urls http://{host}:{port}
    --listen-peer-urls http://{host}:{peer-port} --initial-advertise-peer-urls {url} --initial-cluster {urls}
    --initial-cluster-state existing
  version: "{etcd} --version"
  adapter: python3 adapter.py {host}:{port}
  speaks: [lin-kv, delete, txn-rw-register, txn-list-append, g-set, counter, bank, watch, lease, lock]
  leader: python3 adapter.py {host}:{port} leader
  operators:
    members: python3 adapter.py {host}:{port} members
    add-member: python3 adapter.py {via-host}:{via-port} add {url}
    add-learner: python3 adapter.py {via-host}:{via-port} add-learner {url}
    promote: python3 adapter.py {via-host}:{via-port} promote {url}
    remove-member: python3 adapter.py {via-host}:{via-port} remove {url}
    transfer-leader: python3 adapter.py {via-host}:{via-port} transfer {url}
    snapshot:
      run: python3 adapter.py {host}:{port} snapshot
      evidence: python3 adapter.py {host}:{port} metric etcd_disk_backend_snapshot_duration_seconds_count
    compact:
      run: python3 adapter.py {host}:{port} compact {keep}
      evidence: python3 adapter.py {host}:{port} metric etcd_debugging_mvcc_compact_revision
    defragment:
      run: python3 adapter.py {host}:{port} defragment
      evidence: python3 adapter.py {host}:{port} metric etcd_disk_backend_defrag_duration_seconds_count
workloads: [{kind: register}]
rate: 60
duration: 15s
faults:
  - {kind: transfer-leader, target: follower, at: 1s, for: 200ms}
  - {kind: snapshot, at: 2s, for: 200ms}
  - {kind: compact, parameters: {keep: 5}, at: 3s, for: 200ms}
  - {kind: defragment, at: 4s, for: 200ms}
  - {kind: member-add-learner, at: 5s, for: 500ms}
  - {kind: member-replace, target: leader, at: 6s, for: 200ms}
