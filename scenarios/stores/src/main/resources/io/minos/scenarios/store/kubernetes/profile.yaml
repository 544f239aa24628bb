# The API server. Its guarantees, its write-ahead log and further settings are those of its backend.
time: {start: 2s}

settings:
  imposed: {disable-admission-plugins: NamespaceLifecycle, endpoint-reconciler-type: none, etcd-compaction-interval: 5s}
  draw:
    - etcd-compaction-interval: [1s, 5s, 5m]
    - watch-cache: [true, true, true, false]

logs:
  from: [etcd, reference, kine/postgres]
  routineTraces: true

# A ConfigMap holds up to 1 MiB of UTF-8. The client derives an object's name from the key.
accepts: [numbers, wide-numbers, empty, text, unicode, 900KiB-values]
