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
  # Jute, which decodes all records, would be the first frame of every damaged file.
  ownCode: ['^org\.apache\.zookeeper\.']
  excused:
    - message: 'Unable to load database on disk|Unable to run quorum server'
      under: [damages-files]
      why: a server must not start on damaged files
  exitNotice: ['- Exiting JVM with code ']
  snapshotInstalled: ['Getting a snapshot from leader']
  snapshotSaved: ['Snapshotting: ']

circumstances:
  crash: {crash: true}
  lost-leader: {logged: 'Exception when following the leader'}
  power-cut: {faults: [loses-unsynced-data]}
  lost-log-header: {faults: [loses-unsynced-data], dropped: {change: write, path: '/log\.\w+$', atStart: true}}
  lost-log-write: {faults: [loses-unsynced-data], dropped: {change: write, path: '/log\.\w+$'}}
  # The server passes its loss on if it is elected.
  torn-record-after-failed-write:
    logged: 'Last transaction was partial'
    following: 'Severe unrecoverable error, from thread : SyncThread'
    everyMember: true
  # The servers of a new ensemble sync too, from the zxid 0.
  leader-after-diff:
    logged: 'LEADING - LEADER ELECTION TOOK'
    following: 'Getting a diff from the leader (?!0x0)'
    everyMember: true

# These are from ZooKeeper's pull requests 1110, 2111, 2141, 2154 and 2254. The versions follow the released sources, in which
# 3.8.4 still lacks the fix that its issue lists for it.
# Those named "Minos finding" have their pages in docs/findings.
knownBugs:
  - name: Minos finding zookeeper-full-disk
    what: a server whose disk was full appends behind a torn record, and lacks those transactions after a restart
    versions: [3.9 to 3.10.99]
    symptoms: [convergence/diverged, durability/lost, linearizable-register/lost-write, linearizable-txn/lost-write, set/lost]
    after: torn-record-after-failed-write
    corrupts: true
  - name: Minos finding zookeeper-power-cut (first snapshot)
    what: a power cut empties the snapshots of a new server, which then exits at every start
    versions: [3.9 to 3.10.99]
    symptoms: [recovery/no-writes, recovery/node-down]
    crash: {message: 'No snapshot found, but there are log entries'}
    after: power-cut
    atSameMember: true
  - name: Minos finding zookeeper-power-cut (replayed log)
    what: a power cut takes a log that a server has replayed, and the server then exits at every start
    versions: [3.9 to 3.10.99]
    symptoms: [recovery/no-writes, recovery/node-down]
    crash: {message: 'java\.io\.EOFException'}
    after: lost-log-header
    atSameMember: true
  - name: Minos finding zookeeper-power-cut (replayed log)
    what: a power cut takes a log that a server has replayed, and the server then exits at every start
    versions: [3.9 to 3.10.99]
    symptoms: [recovery/no-writes, recovery/node-down]
    crash: {message: 'Committed proposal cached out of order'}
    after: lost-log-write
    atSameMember: true
  # A lease is a session, and these are two writes of one session with one zxid.
  - name: Minos finding zookeeper-session-takeover
    what: after a session is taken over, a write gets the result of the session's previous write
    versions: [3.9 to 3.10.99]
    symptoms: [revision/shared]
    operations: [{f: [lease-put], value: {lease: $session}}, {f: [lease-put], value: {lease: $session}}]
    consequences: [revision, versions, lease/gone, lease/partial]
  - name: ZOOKEEPER-2332
    link: https://github.com/apache/zookeeper/pull/2141
    what: a server whose last log is empty exits at every start
    versions: [3.8 until 3.9.3]
    symptoms: [recovery/no-writes, recovery/node-down]
    crash: {message: 'java\.io\.EOFException'}
    after: power-cut
    atSameMember: true
  - name: ZOOKEEPER-2354
    link: https://github.com/apache/zookeeper/pull/1110
    what: 'a server that crashes after it has saved a leader''s snapshot, and before it has saved the new epoch, exits at every start'
    versions: [3.6 to 3.10.99]
    symptoms: [recovery/no-writes, recovery/node-down]
    crash: {message: 'The current epoch, \w+, is older than the last zxid'}
    after: crash
  - name: ZOOKEEPER-4712
    link: https://github.com/apache/zookeeper/pull/2154
    what: a follower that loses its leader leaves its SyncThread running
    versions: [3.8 until 3.9.3]
    symptoms: [leaks/leak-threads]
    after: lost-leader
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

# jute.maxbuffer limits a whole request to just under 1 MiB.
accepts: [numbers, wide-numbers, empty, text, unicode, control, bytes, similar-keys, text-keys, unicode-keys, repeated-values, 900KiB-values, 256B-keys]

states:
  just-elected: {from: 'Peer state changed: leading - discovery', until: 'Peer state changed: leading - broadcast'}
  catching-up: {from: 'Getting a diff', until: 'Peer state changed: following - broadcast'}
  installing-snapshot: {from: 'Getting a snapshot', until: 'Peer state changed: following - broadcast', by: lag, writes: [commitLogCount, snapCount]}
  truncating-log: {from: 'Truncating log', until: 'Peer state changed: following - broadcast'}
  sending-snapshot: {from: 'Sending snapshot', for: 100ms, by: lag, writes: [commitLogCount, snapCount]}
  saving-snapshot: {from: 'Snapshotting: ', until: 'Snapshot taken in', by: load, writes: [snapCount]}
  beginning-log-file: {from: 'Creating new log file', for: 100ms, by: load, writes: [snapCount]}
