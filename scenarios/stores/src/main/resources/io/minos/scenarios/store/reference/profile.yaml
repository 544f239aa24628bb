wal: member/wal/*.cq4
guarantees:
  availableWith: majority
  detects: {wipe: ['*'], bit-flip: [member/wal/*.cq4]}
time: {start: 1s, electionTimeoutFlag: election-timeout}

resources:
  metrics: {http: /metrics}
  gauges:
    - minos_client_connections
    - minos_client_streams
    - minos_client_unsent_bytes
    - etcd_debugging_mvcc_watch_stream_total
    - etcd_debugging_mvcc_watcher_total
    - etcd_debugging_mvcc_slow_watcher_total
    - etcd_server_proposals_pending
    - etcd_network_active_peers

settings:
  optional: true
  imposed: {experimental-watch-progress-notify-interval: 500ms, snapshot-count: 200, experimental-snapshot-catchup-entries: 300}
  forUsers: {bcrypt-cost: 4}
  longLog: {snapshot-count: 1000}
  slowReclaim: {experimental-compaction-batch-limit: 1}
  # The node has etcd's flags for Raft, and none of those for its database.
  draw:
    - heartbeat-interval: [30, 50, 50, 50, 100]
      election-timeout: [300, 500, 500, 500, 1000]
    - snapshot-count: [20, 50, 200, 1000, 100000, 10000, 5, 2, 2]
      experimental-snapshot-catchup-entries: [5, 100, 1, 20, 5000, 5000, 1, 1, 1]
    - pre-vote: [true, false]
    - strict-reconfig-check: [false, false, false, false, true]
    - experimental-watch-progress-notify-interval: [100ms, 500ms, 500ms, 10m]
    # The last value of each of these is the store's default, which Minos otherwise replaces.
    - bcrypt-cost: ['', '', '', '', '', '', '', 10]

logs:
  from: [etcd]
  routineTraces: false
  crashes:
    # The node logs this for an exception that ends it, such as a broken invariant.
    - {kind: fatal, message: ' ERROR .* cannot go on, it stops at once: ', evenAtStart: true}
  snapshotInstalled: ['received a snapshot at index']
  # The line has an arrow, which a reader of bytes does not know.
  elected: ['\bterm=(?<term>\d+) [A-Z_]+[^A-Z ]+LEADER\b']

terms: {from: [etcd]}

# These are etcd's limits.
accepts: [numbers, wide-numbers, empty, text, unicode, control, bytes, similar-keys, text-keys, unicode-keys,
  repeated-values, lease-moves, lock-moves, ended-leases, long-leases, prefixes, 700KiB-values, 1KiB-keys]

states:
  saving-snapshot: {from: 'is saving a snapshot', until: '(saved|could not save) a snapshot', by: load, writes: [snapshot-count]}
  installing-snapshot: {from: 'received a snapshot at index', for: 100ms, by: lag, writes: [snapshot-count, experimental-snapshot-catchup-entries]}
