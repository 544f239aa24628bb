store: etcd
wal: member/wal/*.wal
guarantees:
  availableWith: majority
  # Records of the log and snapshot files have checksums. The pages of bbolt have none, and a lost end shows none.
  detects: {bit-flip: [member/wal/*.wal, member/snap/*.snap]}
  # Members keep each other's URLs, and look up the names in them for every connection.
  survives: [new-address]
time: {electionTimeoutFlag: election-timeout}

# Only a node with enable-pprof serves this page. Any other gets SIGQUIT when the run ends.
stacks: {http: '/debug/pprof/goroutine?debug=2'}
resources:
  metrics: {http: /metrics}
  # etcd_debugging_mvcc_pending_events_total grows by every event that a watch filters out, which is no leak.
  gauges:
    - go_goroutines
    - etcd_debugging_mvcc_watch_stream_total
    - etcd_debugging_mvcc_watcher_total
    - etcd_debugging_mvcc_slow_watcher_total
    - etcd_server_proposals_pending
    - etcd_network_active_peers
    - etcd_mvcc_db_open_read_transactions
  # Go never ends an idle thread.
  ignore: [threads]

# A node gets only the flags that its version has.
settings:
  optional: true
  # With the defaults (ten minutes, 100,000 and 5,000 entries), a run would see no progress notification or snapshot.
  imposed: {experimental-watch-progress-notify-interval: 500ms, snapshot-count: 200, experimental-snapshot-catchup-entries: 300}
  # At the default cost of bcrypt, logins would take most of the processors' time.
  forUsers: {bcrypt-cost: 4}
  longLog: {snapshot-count: 1000}
  # etcd sleeps 10 ms after each batch, so it then compacts fewer revisions in a second than a load makes.
  # The default quota is larger than the disk.
  slowReclaim: {experimental-compaction-batch-limit: 1, quota-backend-bytes: 0}
  # These make snapshots, elections and commits frequent, and none is unsafe.
  draw:
    - heartbeat-interval: [30, 12, 20, 20, 50, 100]
      election-timeout: [300, 60, 100, 150, 500, 1000]
    # Only if both values are small does a member that misses a few entries need a snapshot.
    - snapshot-count: [20, 50, 200, 1000, 100000, 10000, 5, 2, 2]
      experimental-snapshot-catchup-entries: [5, 100, 1, 20, 5000, 5000, 1, 1, 1]
    - pre-vote: [true, false]
    # With the check, each change of members waits until all have been connected for five seconds.
    - strict-reconfig-check: [false, false, false, false, true]
    - experimental-watch-progress-notify-interval: [100ms, 500ms, 500ms, 10m]
    - backend-batch-interval: ['', '', 5ms, 1s]
    - backend-batch-limit: ['', '', 1, 20]
    - experimental-compaction-batch-limit: ['', 1, 10, 100]
    - max-snapshots: ['', 1]
    - max-wals: ['', 1]
    - experimental-corrupt-check-time: ['', '', 1s, 3s, '']
      experimental-compact-hash-check-enabled: ['', true, true, '', true]
      experimental-compact-hash-check-time: ['', 500ms, 1s, '', 1s]
    # With this check, a member that starts waits five seconds for each peer that is away or starting too.
    - experimental-initial-corrupt-check: ['', '', '', '', '', '', '', '', '', true]
    - experimental-txn-mode-write-with-shared-buffer: ['', '', false]
    - ETCD_VERIFY: [all, '']
    # The last value of each of these is the store's default, which Minos otherwise replaces.
    - bcrypt-cost: ['', '', '', '', '', '', '', 10]
    - quota-backend-bytes: ['', '', 0]
    - enable-pprof: [true]

logs:
  excused:
    - message: 'has already been bootstrapped'
      under: [erases-files]
      why: a member that lost its data must not start as a new one
    - message: 'crc mismatch|\bproto: |\bwal(pb)?: '
      under: [corrupts-files]
      why: a member must not start on a damaged log
    - message: '\bsnap: '
      under: [damages-chosen-files, leaves-damage]
      why: a member must not start on a damaged snapshot
    - message: 'cannot use none as id'
      under: [damages-files]
      why: a member must not start on a log that has lost its header
    # A wiped member gets this far if no peer says that it has been bootstrapped, as after an earlier replacement.
    - message: 'Was the raft log corrupted, truncated, or lost'
      under: [damages-files]
      why: etcd stops when its log lacks entries that it acknowledged
    - message: '"Verification failed"'
      under: [damages-files]
      why: with ETCD_VERIFY, etcd checks the damaged files when it stops
    - message: 'found data inconsistency with peers'
      under: [damages-files]
      why: with its initial corruption check, a member must not start on damaged data
    # etcd does not sync a commit index alone, so after a crash the WAL's may lag until the next start is over.
    - message: '"Verification failed".*must be <= WAL\.HardState\.commit.*embed\.StartEtcd'
      under: [fills-disk, fails-disk]
      why: with ETCD_VERIFY, a start that fails checks files that it has not recovered yet
    # A fault that damages files is healed by replacing the member.
    - message: 'failed to find local ID'
      under: [changes-members, damages-files]
      why: etcd stops when it gets a request after its removal
    - message: '"listener failed","error":"server is stopping"'
      under: [changes-members, damages-files]
      why: etcd stops when it learns of its removal while it starts
    - message: 'cannot fetch cluster info from peer urls'
      under: [changes-members]
      why: a new member stops if a fault keeps it from reaching the others
  snapshotInstalled: ['"applied snapshot"|finished applying incoming snapshot']
  # The lines of etcd's Raft library. Stores with several Raft groups reuse small ids, so only 64-bit ids are read.
  elected: ['\bbecame leader at term (?<term>\d+)']
  startsInTerm: ['newRaft \b(?<member>\p{XDigit}{12,16})\b \[peers: \[[\p{XDigit},]*\], term: (?<term>\d{1,18}),[^\]]{0,200}\]']
  recallsVote:
    - '\b(?<member>\p{XDigit}{12,16}) \[logterm: \d+, index: \d+, vote: (?<candidate>\p{XDigit}+)\] (?:cast|rejected|ignored) Msg(?:Pre)?Vote (?:for|from) \p{XDigit}{12,16} \[logterm: \d+, index: \d+\] at term (?<term>\d{1,18})\b'
  castsVote:
    - '\b(?<member>\p{XDigit}{12,16}) \[logterm: \d+, index: \d+, vote: \p{XDigit}+\] cast MsgVote (?:for|from) (?<candidate>\p{XDigit}{12,16}) \[logterm: \d+, index: \d+\] at term (?<term>\d{1,18})\b'
    - '\b(?<member>\p{XDigit}{12,16}) became candidate at term (?<term>\d{1,18})\b'
  receivesVote: ['\b(?<member>\p{XDigit}{12,16}) received MsgVoteResp from (?<voter>\p{XDigit}{12,16}) at term (?<term>\d{1,18})\b']

circumstances:
  crash-among-peers: {crash: true, nodes: several}
  crash-alone: {crash: true, nodes: one}
  crash-in-defragmentation: {crash: true, during: '"starting defragment"', until: '"(finished|failed to) defragment"'}
  # 3.5 says that the compaction is ahead of the revisions that are left; 3.4 only says that it goes on.
  interrupted-compaction: {logged: 'compaction encountered error.*future revision|resume scheduled compaction at '}
  snapshot: {logged: 'applying snapshot'}
  # The cache of permissions is stale from this line on, which comes before the snapshot is reported as applied.
  snapshot-with-auth: {logged: '"restoring auth store"|recovering auth store', sent: auth-change}
  old-backend-closed-with-auth: {logged: '"closing old backend file"', sent: auth-change}
  old-backend-closed: {logged: '"closing old backend file"'}
  # The same message with the name of a *.snap file, or with a failed sync, leaves no gap in the WAL.
  failed-snapshot-record: {logged: '("failed to save snapshot","error":"|save snapshot error: )write [^"]*\.(wal|tmp): '}
  # The two indexes are equal if the member has taken a snapshot of its own just before.
  snapshot-after-own: {logged: '"applying snapshot","current-snapshot-index":(\d+),"current-applied-index":\1,'}
  alarm-with-auth: {logged: 'alarm NOSPACE raised|"alarm raised".*"NOSPACE"', sent: auth-change}
  damaged-files: {faults: [damages-files]}
  clock-fault: {faults: [skews-clock]}
  lost-snapshot-rename:
    faults: [loses-unsynced-data]
    dropped: {change: rename, path: '\.snap\.db$', to: 'snap/db$'}
  # On a real file system, the evidence cannot list what was lost.
  ext4-power-cut-after-snapshot:
    faults: [loses-unsynced-data]
    dropped: {change: unknown}
    following: '"closing old backend file"'

# These are from the track record of etcd's robustness tests (tests/robustness/README.md), and the versions are from its
# changelogs and the tags that have the fix. The first that fits is named, so the narrower of two comes first.
# Those named "Minos finding" have their pages in docs/findings.
knownBugs:
  - name: Minos finding etcd-snapshot-power-cut
    what: a member that loses power after it has installed a snapshot restarts with its old database
    versions: [3.5 to 3.7.99]
    symptoms: [convergence/behind, convergence/diverged, durability/lost, revision/went-back]
    after: lost-snapshot-rename
    corrupts: true
  # The old database of a new member has no members.
  - name: Minos finding etcd-snapshot-power-cut
    what: a member that loses power after it has installed a snapshot restarts with its old database
    versions: [3.5 to 3.7.99]
    symptoms: [node-logs/panic]
    crash: {message: 'failed to update; member unknown'}
    after: lost-snapshot-rename
    atSameMember: true
  - name: Minos finding etcd-snapshot-power-cut
    what: a member that loses power after it has installed a snapshot restarts with its old database
    versions: [3.5 to 3.7.99]
    symptoms: [convergence/behind, convergence/diverged, durability/lost, revision/went-back]
    after: ext4-power-cut-after-snapshot
    corrupts: true
  - name: Minos finding etcd-snapshot-power-cut
    what: a member that loses power after it has installed a snapshot restarts with its old database
    versions: [3.5 to 3.7.99]
    symptoms: [node-logs/panic]
    crash: {message: 'failed to update; member unknown'}
    after: ext4-power-cut-after-snapshot
    atSameMember: true
  - name: Minos finding etcd-wal-gap
    what: a member appends to its WAL after the write of a snapshot's record has failed, and then never starts
    versions: [3.4 to 3.7.99]
    symptoms: [node-logs/fatal]
    crash: {message: 'walpb: crc mismatch'}
    after: failed-snapshot-record
    atSameMember: true
  - name: Minos finding etcd-snapshot-order
    what: a member records its own snapshot after a newer one from the leader, and after a kill it never starts
    versions: [3.7 to 3.7.99]
    symptoms: [node-logs/panic]
    crash: {message: 'state\.commit \d+ is out of range'}
    after: snapshot-after-own
    atSameMember: true
  - name: Minos finding etcd-verify-snapshot-panic
    what: with ETCD_VERIFY, a member panics if its periodic corruption check runs while it installs a snapshot
    versions: [3.6 to 3.7.99]
    symptoms: [node-logs/panic]
    crash: {message: nil pointer dereference, frame: 'bbolt|InBucket', logged: '\.monitorKVHash\('}
    after: old-backend-closed
    atSameMember: true
  - name: Minos finding etcd-revoked-lease
    what: a leader renews a lease whose revocation a follower has acknowledged (disputed; etcd's pull request 20589 intends it)
    versions: [3.7 to 3.7.99]
    symptoms: [lease/renewed-after-revoke]
    variant: lagging-node
  # The installation goes on until the process has ended, so its next steps may be the last entries.
  - name: Minos finding etcd-auth-snapshot-panic
    what: a member panics if it checks the permissions of a read while it installs a snapshot
    versions: [3.5 to 3.7.99]
    symptoms: [node-logs/panic]
    crash:
      message: nil pointer dereference
      logged: 'old backend file|(alarm|auth|v2) store|old peers from|stopping remote peer'
    after: old-backend-closed-with-auth
    atSameMember: true
  # bootstrap() in etcdserver/bootstrap.go then makes a snapshot without metadata, and writes to that metadata.
  - name: etcd panic on a truncated WAL
    what: a member whose WAL has lost its snapshot records dies of a nil pointer at its start, and names no damage
    versions: [3.7 to 3.7.99]
    symptoms: [node-logs/panic]
    crash: {message: nil pointer dereference, logged: '"recovered/added member from store","cluster-id":"0"'}
    after: damaged-files
    atSameMember: true
  - name: Minos finding etcd-watch-start
    what: a watch without a start revision receives a concurrent write from before the revision of its creation
    versions: [3.5.22 to 3.5.99, 3.6.2 to 3.7.99]
    symptoms: [watch/event-before-start]
    operations: [{f: [watch], value: {startRevision: 0}}]
    after: write-during-watch-creation
  - name: Minos finding etcd-watch-prev-kv
    what: the first events of a new watch lack their previous values
    versions: [3.4 to 3.7.99]
    symptoms: [watch/prev-value]
    variant: missing
    after: first-watch-events
  - name: etcd pull request 22386
    link: https://github.com/etcd-io/etcd/pull/22386
    what: under the alarm NOSPACE, deletions and changes of users and roles need no permission, except at a restarted member
    versions: [3.4 to 3.4.99, 3.5 until 3.5.36]
    symptoms: [auth/unauthorized]
    after: alarm-with-auth
    corrupts: true
  - name: etcd issue 17780
    link: https://github.com/etcd-io/etcd/issues/17780
    what: the revision goes back after a crash during a compaction, if the last revisions were deletions
    versions: [3.4 until 3.4.32, 3.5 until 3.5.14]
    symptoms: [convergence/behind, convergence/diverged, revision/not-new, revision/shared, revision/went-back]
    after: interrupted-compaction
    corrupts: true
  - name: etcd issue 14685
    link: https://github.com/etcd-io/etcd/issues/14685
    what: a member applies entries twice after a crash during a defragmentation
    versions: [3.5 until 3.5.6]
    symptoms: [convergence/behind, convergence/diverged, hash/diverged, revision]
    after: crash-in-defragmentation
    corrupts: true
  - name: etcd issue 14571
    link: https://github.com/etcd-io/etcd/issues/14571
    what: a member that installs a snapshot does not load the permissions in it, and refuses what the others apply
    versions: [3.4.20 until 3.4.22, 3.5.5 until 3.5.6]
    symptoms: [auth/unauthorized, auth/wrongly-denied, convergence/behind, convergence/diverged]
    after: snapshot-with-auth
    corrupts: true
  - name: etcd issue 14370
    link: https://github.com/etcd-io/etcd/issues/14370
    what: a single member acknowledges a write before it is in the WAL, and loses it in a crash
    versions: [3.4 until 3.4.21, 3.5 until 3.5.5]
    symptoms: [durability/lost, revision/not-new, revision/shared, revision/went-back, set/lost]
    after: crash-alone
    corrupts: true
  - name: etcd issue 13766
    link: https://github.com/etcd-io/etcd/issues/13766
    what: a member saves its consistent index ahead of its data, and skips a write after a crash
    versions: [3.5 until 3.5.3]
    symptoms: [convergence/behind, convergence/diverged, hash/diverged, revision/shared]
    after: crash-among-peers
    corrupts: true
  - name: etcd issue 18667
    link: https://github.com/etcd-io/etcd/issues/18667
    what: a transaction that writes, and reads a compacted or future revision or a key without permission, is refused by one member and applied by the others
    versions: [3.4 until 3.7.0]
    symptoms: [api/refused-txn-applied, hash/refused-txn-applied, held-back-requests/refused-txn-applied]
    triggers: [api.revisionsInWrites, auth.rangesInWrites]
    heldBack: true
  - name: etcd issue 22445
    link: https://github.com/etcd-io/etcd/issues/22445
    what: a transaction that puts and deletes one key is accepted if the delete is open-ended or nested (also issue 16380)
    versions: [3.4 to 3.7.99]
    symptoms: [api/put-and-delete-accepted, held-back-requests/put-and-delete-accepted]
    variant: open-ended-or-nested
    triggers: [api.putAndDelete]
  - name: etcd issue 20221
    link: https://github.com/etcd-io/etcd/issues/20221
    what: a watch on a future revision receives older events
    versions: [3.4 until 3.4.38, 3.5 until 3.5.22, 3.6 until 3.6.2]
    symptoms: [watch/event-before-start, watch/progress-before-start]
    after: future-watch
    triggers: [watch.future]
  - name: etcd pull request 20693
    link: https://github.com/etcd-io/etcd/pull/20693
    what: a watch from revision -1 makes the other watches that are catching up on its member skip events
    versions: [3.4 to 3.4.37, 3.5 until 3.5.24, 3.6 until 3.6.6]
    symptoms: [watch/gap-beside-negative-start]
    triggers: [watch.negative]
  - name: etcd issue 18089
    link: https://github.com/etcd-io/etcd/issues/18089
    what: compacting at the revision of a deletion drops its event
    versions: [3.4 until 3.4.34, 3.5 until 3.5.16]
    symptoms: [watch/deletion-at-compaction]
    triggers: [compactEvery]
  - name: etcd issue 19179
    link: https://github.com/etcd-io/etcd/issues/19179
    what: a watch that is opened while its revision is compacted misses a deletion at that revision
    versions: [3.4 until 3.4.36, 3.5 until 3.5.18]
    symptoms: [watch/deletion-at-compaction]
    triggers: [compactEvery]
  - name: etcd issue 17529
    link: https://github.com/etcd-io/etcd/issues/17529
    what: a slow watch loses compacted events without being cancelled
    versions: [3.4 until 3.4.31, 3.5 until 3.5.13]
    symptoms: [watch/gap-below-compaction]
    triggers: [compactEvery]
  - name: etcd issue 15271
    link: https://github.com/etcd-io/etcd/issues/15271
    what: a watch goes back in time after its member caught up by a snapshot
    versions: [3.4 until 3.4.25, 3.5 until 3.5.8]
    symptoms: [watch/back-in-time]
    after: snapshot
    atSameMember: true
  - name: etcd issue 15220
    link: https://github.com/etcd-io/etcd/issues/15220
    what: a requested progress notification overtakes events, or comes after them with an older revision
    versions: [3.4 until 3.4.25, 3.5 until 3.5.8]
    symptoms: [watch/progress-out-of-step]
    after: progress-request
    triggers: [watch.askProgress]
  - name: etcd issue 15247
    link: https://github.com/etcd-io/etcd/issues/15247
    what: a leader that was stuck, and deposed meanwhile, revokes leases that its successor has renewed
    versions: [3.4 until 3.4.31, 3.5 until 3.5.13]
    symptoms: [election/gone, lease/gone, lock-service/gone]
    after: stalled-leader-deposed
  - name: etcd issue 15247
    link: https://github.com/etcd-io/etcd/issues/15247
    what: a leader that was paused, and deposed meanwhile, revokes leases that its successor has renewed
    versions: [3.4.31 to 3.4.99, 3.5.13 to 3.5.99, 3.6 to 3.7.99]
    symptoms: [election/gone, lease/gone, lock-service/gone]
    after: stalled-leader-deposed
  - name: etcd issue 12291
    link: https://github.com/etcd-io/etcd/issues/12291
    what: 'a lease that is granted or renewed while its leader''s wall clock is ahead outlives its time once that clock is set back'
    versions: [3.4 until 3.5.0]
    symptoms: [lease/outlives]
    after: clock-fault
  - name: etcd issue 20418
    link: https://github.com/etcd-io/etcd/issues/20418
    what: a member serves a stale read if the leader changes during ReadIndex
    versions: [3.4.20 until 3.4.42, 3.5 until 3.5.28, 3.6 until 3.6.9]
    symptoms: [linearizable-register/stale-read, linearizable-txn/stale-read]
    after: leader-change
  - name: etcd issue 21694
    link: https://github.com/etcd-io/etcd/issues/21694
    what: after MemberUpdate, a learner is listed as a voter
    versions: [3.4 to 3.4.99, 3.5 until 3.5.31, 3.6 until 3.6.12]
    symptoms: [responses/promoted-by-update]
    triggers: [maintenance.updateLearners]
  - name: etcd issue 12385
    link: https://github.com/etcd-io/etcd/issues/12385
    what: 'a watch with a token that is no longer valid is refused with "permission denied"'
    versions: [3.4 until 3.4.22, 3.5 until 3.5.6]
    symptoms: [auth/wrongly-denied]
    operations: [{outcome: fail, value: {rpc: Watch}}]
  - name: etcd pull request 14296
    link: https://github.com/etcd-io/etcd/pull/14296
    what: a refused watch gets the id 0, so that clients close the watch that has this id
    versions: [3.4 until 3.4.22, 3.5 until 3.5.6]
    symptoms: [watch/watch-id]
    variant: in-refusal
  - name: etcd issue 14110
    link: https://github.com/etcd-io/etcd/issues/14110
    what: a member panics if a read-only transaction is cancelled while it reads
    versions: [3.5 until 3.5.5]
    symptoms: [node-logs/panic]
    crash: {message: '"unexpected error during txn","error":"context '}
  - name: etcd issue 18810
    link: https://github.com/etcd-io/etcd/issues/18810
    what: a member panics after a defragmentation has failed
    versions: [3.4 until 3.4.35, 3.5 until 3.5.17]
    symptoms: [node-logs/panic]
    crash: {message: nil pointer dereference, logged: failed to defragment}
  - name: etcd issue 13119
    link: https://github.com/etcd-io/etcd/issues/13119
    what: a member panics at every start when it replays the removal of a member that its database already lacks
    versions: [3.5 until 3.5.1]
    symptoms: [node-logs/panic]
    crash: {message: 'unexpected removal of unknown remote peer'}
  - name: etcd pull request 13205
    link: https://github.com/etcd-io/etcd/pull/13205
    what: a member that learns from a snapshot that authentication is on rejects every token
    versions: [3.4 until 3.4.19, 3.5 until 3.5.5]
    symptoms: [recovery/no-writes, recovery/node-down]
    operations: [{culprit: true, error: invalid-token}]
    after: snapshot
  - name: etcd pull request 13435
    link: https://github.com/etcd-io/etcd/pull/13435
    what: a read-only transaction is refused when the database exceeds its quota
    versions: [3.4 until 3.4.20, 3.5 until 3.5.7]
    symptoms: [quota/read-refused]
    operations: [{f: [txn]}]
  - name: etcd issue 20426
    link: https://github.com/etcd-io/etcd/issues/20426
    what: a leader whose database is ahead of its commit index after a crash fails an assertion of ETCD_VERIFY when it sends a snapshot
    versions: [3.6 to 3.7.99]
    symptoms: [node-logs/panic]
    crash: {message: 'consistent_index(\(\d+\))? isn''t equal to snapshot index'}
    after: crash-among-peers
  - name: CVE-2023-32082
    link: https://github.com/etcd-io/etcd/security/advisories/GHSA-3p4g-rcw5-8298
    what: the keys of a lease are listed for a user who may not read them
    versions: [3.4 until 3.4.26, 3.5 until 3.5.9]
    symptoms: [auth/listed-lease-keys]
  - name: CVE-2026-33343
    link: https://github.com/etcd-io/etcd/security/advisories/GHSA-rfx7-8w68-q57q
    what: a transaction inside a transaction needs no permission
    versions: [3.4 until 3.4.42, 3.5 until 3.5.28, 3.6 until 3.6.9]
    symptoms: [auth/nested-txn]
  - name: CVE-2026-44283
    link: https://github.com/etcd-io/etcd/security/advisories/GHSA-x35m-3gp4-4fh5
    what: a put inside a transaction needs no permission for its prev_kv or its lease
    versions: [3.4 until 3.4.44, 3.5 until 3.5.30, 3.6 until 3.6.11]
    symptoms: [auth/put-options-in-txn]
  - name: GHSA-xg4h-6gfc-h4m8
    link: https://github.com/etcd-io/etcd/security/advisories/GHSA-xg4h-6gfc-h4m8
    what: a user who may read one key can watch all keys from that one on
    versions: [3.4 to 3.4.99, 3.5 until 3.5.33, 3.6 until 3.6.14, 3.7 until 3.7.1]
    symptoms: [auth/open-ended-watch]
  - name: etcd pull request 17705
    link: https://github.com/etcd-io/etcd/pull/17705
    what: during a change of leader, a lease has a time to live of 9223372036 s
    versions: [3.4 until 3.4.32, 3.5 until 3.5.14]
    symptoms: [lease/impossible-ttl]
    operations: [{f: [lease-time-to-live], value: {ttl: 9223372036}}]
  - name: etcd pull request 17567
    link: https://github.com/etcd-io/etcd/pull/17567
    what: a stream that gets no events stops answering progress requests
    versions: [3.4.25 until 3.4.31, 3.5.8 until 3.5.13]
    symptoms: [watch/unanswered-progress]

terms:
  revision: header revision
  requests: {read: Range, read-at: Range, range: Range, members: Range, final-read: Range, write: Put, add: Put,
    lease-put: Put, delete: DeleteRange, cas: Txn, txn: Txn, lock-try: Txn, guarded-write: Txn, compact: Compact,
    watch: Watch, lease-grant: LeaseGrant, lease-keep-alive: LeaseKeepAlive, lease-revoke: LeaseRevoke,
    lease-time-to-live: LeaseTimeToLive}
  notation: Reads are linearizable unless they say otherwise, `mod` stands for `mod_revision`, and `…` shortens a long key or value.
  errors:
    empty-key: 'etcdserver: key is not provided'
    key-not-found: 'etcdserver: key not found'
    value-provided: 'etcdserver: value is provided'
    lease-provided: 'etcdserver: lease is provided'
    too-many-operations: 'etcdserver: too many operations in txn request'
    duplicate-key: 'etcdserver: duplicate key given in txn request'
    compacted: 'etcdserver: mvcc: required revision has been compacted'
    future-revision: 'etcdserver: mvcc: required revision is a future revision'
    lease-not-found: 'etcdserver: requested lease not found'
    lease-exists: 'etcdserver: lease already exists'
    lease-ttl-too-large: 'etcdserver: too large lease TTL'

# A request has at most 1.5 MiB, and a compare-and-set holds two values. A transaction may not write a key twice.
accepts: [numbers, wide-numbers, empty, text, unicode, control, bytes, similar-keys, text-keys, unicode-keys,
  repeated-values, lease-moves, lock-moves, ended-leases, long-leases, prefixes, 700KiB-values, 1KiB-keys]

states:
  just-elected: {from: 'became leader at term'}
  stopping: {from: 'received signal; shutting down|signal, shutting down', for: 10s, by: stop}
  saving-snapshot: {from: 'triggering snapshot|start to snapshot', until: 'saved snapshot', settings: [snapshot-count], by: load, writes: [snapshot-count]}
  # A leader does not cut its log for 30 s after it has sent a snapshot, unless it restarts.
  sending-snapshot:
    from: 'sending database snapshot"|start to send database snapshot'
    until: 'sent database snapshot"|failed to send database snapshot|sent out successfully'
    settings: [experimental-snapshot-catchup-entries]
    by: lag-and-restart
    writes: [snapshot-count, experimental-snapshot-catchup-entries]
  receiving-snapshot:
    from: 'receiving database snapshot'
    until: 'received and saved database snapshot'
    by: lag-and-restart
    writes: [snapshot-count, experimental-snapshot-catchup-entries]
  installing-snapshot:
    from: 'applying snapshot'
    until: '"applied snapshot"|finished applying incoming snapshot'
    by: lag-and-restart
    writes: [snapshot-count, experimental-snapshot-catchup-entries]
  compacting:
    from: 'compact tree index|store\.index: compact'
    until: 'finished scheduled compaction'
    settings: [experimental-compaction-batch-limit]
  defragmenting: {from: '"starting defragment"|starting to defragment', until: 'finished defragment|failed to defragment'}
  changing-members: {from: '"added member"|"removed member"|"promote member"|membership: (added|removed) member \w+ (?!.*from store)', settings: [strict-reconfig-check]}
  beginning-log-file: {from: 'created a new WAL segment|segmented wal file', for: 100ms, by: load, mebibytes: 64, needs: [max-wals]}
  purging-log-file: {from: 'purged.*\.wal\b', for: 100ms, settings: [max-wals]}
  purging-snapshot: {from: 'purged.*\.snap\b', for: 100ms, settings: [max-snapshots]}
  under-back-pressure: {from: 'buffer is full', for: 100ms, by: stall, writes: [600]}
  campaigning: {from: 'is starting a new election', for: 100ms, settings: [election-timeout, pre-vote]}
  comparing-hashes: {from: 'finished peer corruption check.*checked":[1-9]', for: 100ms, settings: [experimental-corrupt-check-time]}
  comparing-compaction-hashes:
    from: 'successfully checked hash on whole cluster'
    for: 100ms
    settings: [experimental-compact-hash-check-enabled, experimental-compact-hash-check-time]
  comparing-hashes-at-start:
    from: 'starting initial corruption check'
    until: 'initial corruption checking passed'
    settings: [experimental-initial-corrupt-check]
  setting-password: {from: 'added a (new )?user|changed a password', for: 100ms, settings: [bcrypt-cost]}
