# The flags are those of etcd 3.4 and 3.5.
wal: member/wal/*.wal
guarantees:
  detects: {bit-flip: [member/wal/*.wal, member/snap/*.snap]}
time: {electionTimeoutFlag: election-timeout}
logs: {from: [etcd]}
settings:
  optional: true
  # With the check, each change of members waits until all have been connected for five seconds.
  imposed: {strict-reconfig-check: false}
  longLog: {snapshot-count: 1000}
  slowReclaim: {experimental-compaction-batch-limit: 1}
  draw:
    - heartbeat-interval: [30, 50, 50, 50, 100]
      election-timeout: [300, 500, 500, 500, 1000]
    - snapshot-count: [20, 50, 200, 1000, 100000, 5, 2, 2]
    - pre-vote: [true, false]
    - strict-reconfig-check: [false, false, false, false, true]
    - experimental-watch-progress-notify-interval: [100ms, 500ms]
    - backend-batch-interval: ['', '', 5ms, 1s]
    - backend-batch-limit: ['', '', 1, 20]
    - experimental-compaction-batch-limit: ['', 1, 10, 100]
    - max-snapshots: ['', 1]
    - max-wals: ['', 1]
