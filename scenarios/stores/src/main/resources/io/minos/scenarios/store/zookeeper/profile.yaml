# Sessions that begin and end use up zxids too, and each new leader starts a new range of them.
guarantees: {sparseRevisions: true, availableWith: majority}
time: {start: 1s}

resources:
  metrics: {send: mntr}
  gauges: [zk_num_alive_connections, zk_outstanding_requests, zk_watch_count]

settings:
  draw:
    # Each snapshot begins a log file, so only runs without snapshots preallocate the default of 64 MiB.
    - {snapCount: [20, 200, ''], preAllocSize: ['', '', 65536]}
    - commitLogCount: [10, '']
    - snapshotSizeFactor: [0.01, 10, '']
    - flushDelay: [5, '', '']

logs:
  exitNotice: ['- Exiting JVM with code ']
  snapshotInstalled: ['Getting a snapshot from leader']
  snapshotSaved: ['Snapshotting: ']

circumstances:
  snapshot: {logged: 'Getting a snapshot from leader'}
  # The servers of a new ensemble sync too, from the zxid 0.
  leader-after-diff:
    logged: 'LEADING - LEADER ELECTION TOOK'
    following: 'Getting a diff from the leader (?!0x0)'
    everyMember: true

# These are from ZooKeeper's pull requests 1110, 2111 and 2254. The versions follow the released sources, in which
# 3.8.4 still lacks the fix that its issue lists for it.
knownBugs:
  - name: ZOOKEEPER-2354
    link: https://github.com/apache/zookeeper/pull/1110
    what: 'a server that crashes after it has saved a leader''s snapshot, and before it has saved the new epoch, exits at every start'
    versions: [3.6 to 3.10.99]
    symptoms: [recovery/no-writes, recovery/node-down]
    words: 'The current epoch, \w+, is older than the last zxid'
    after: snapshot
  - name: ZOOKEEPER-4785
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4785
    what: a follower takes a new epoch before the transactions of its DIFF sync are on disk, and committed transactions are lost if it is then elected
    versions: [3.6 until 3.8.5, 3.9 until 3.9.2]
    symptoms: [convergence/diverged, durability/lost, lease/unrevoked, linearizable-register/lost-write, linearizable-txn/lost-write, set/lost]
    after: leader-after-diff
    corrupts: true
  - name: ZOOKEEPER-4925
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-4925
    what: a follower that caught up by a DIFF sync has a hole in its committed log, and passes the hole on when it leads
    versions: [3.9.3 until 3.9.4]
    symptoms: [convergence/diverged, durability/lost, lease/unrevoked, linearizable-register/lost-write, linearizable-txn/lost-write, set/lost]
    after: leader-after-diff
    corrupts: true

terms:
  revision: zxid
  requests: {read: getData, write: setData or create, add: create, cas: setData with a version, txn: multi,
    range: getChildren and getData, members: getChildren and getData, final-read: getChildren and getData}
  notation: >-
    The key `s/0/15` is the znode `/s:0/15`. Unless a read says that it is serializable, an empty `multi` precedes it,
    so that it must see every earlier write.
