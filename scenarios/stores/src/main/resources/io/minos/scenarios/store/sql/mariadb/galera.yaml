# MariaDB Galera Cluster. The settings in profile.yaml apply too.
scenario: transactions
wal: db/ib_logfile0
time: {start: 1s, electionTimeout: 2s}
# A node exits if it meets one peer at two addresses.
peers: {direct: true, waitForAll: true}
stopSignal: TERM

# Galera's "Isolation Levels": no level is weaker than on a single server, but serializable holds only within a node,
# so it is judged as repeatable read. Reads are current only with wsrep_sync_wait. "Configuring MariaDB Galera Cluster"
# recommends innodb_flush_log_at_trx_commit=0, because a node recovers from the others, so no value excuses a loss.
guarantees: {byDefault: true, settle: 2s}

settings:
  imposed:
    isolation: repeatable-read
    wsrep_sync_wait: 7
    gcache.size: 16M
    gcache.page_size: 4M
    # With the default timeouts, most faults would end before a node is evicted.
    evs.keepalive_period: PT0.3S
    evs.join_retrans_period: PT0.2S
    evs.suspect_timeout: PT1.5S
    evs.inactive_timeout: PT4S
    evs.install_timeout: PT4S
    gmcast.peer_timeout: PT1.5S
    gmcast.time_wait: PT1S
    # A node would exit after 30 s without a primary component.
    pc.wait_prim_timeout: PT1H
  draw:
    - wsrep_sync_wait: [7, 7, 0]
    - wsrep_slave_threads: ['', 4]
    # A node that has missed more than the cache holds needs a snapshot transfer.
    - gcache.size: ['', '', 512K]

logs:
  timestamp: {pattern: '^(?<time>\d{4}-\d\d-\d\d [ \d]\d:\d\d:\d\d)', format: 'yyyy-MM-dd ppH:mm:ss'}
  exitNotice: ['\[ERROR\] (Aborting|Plugin .InnoDB. |Unknown/unsupported storage engine|InnoDB: Plugin init)']
  crashes:
    - {kind: panic, message: 'Assertion .*fail'}
    - {kind: fatal, message: '\[FATAL\] InnoDB: |WSREP: Inconsistency detected'}
  # InnoDB gives only the number of an error.
  excused:
    - message: 'InnoDB: .*(returned|error) (5|28|30)\b'
      under: [fails-disk, fills-disk, write-protects-disk]
      why: a server must stop when it cannot write its files
  crashReport: ['got signal \d+']
  noSpace: ['Disk is full|The table .* is full']

circumstances:
  unsynced-crash: {logged: 'WSREP: Recovered position: ', following: 'Options: .*flush_log_at_trx_commit=[02]'}
  reversed-history: {logged: 'Reversing history: '}
  no-sync-wait: {logged: 'Options: .*wsrep_sync_wait=0'}
  prepared-at-restart: {logged: 'in prepared state after recovery', nodes: one}
  no-primary: {logged: 'Failed to establish quorum|is inconsistent to restored view|unable to rebootstrap'}

# The numbered ones are from Jepsen's report on 12.1.2 to 12.2.2, and no fix is known. One has its page in
# docs/findings, and the others are by design.
knownBugs:
  - name: MDEV-38976
    link: https://jira.mariadb.org/browse/MDEV-38976
    what: commits are lost after crashes and partitions
    symptoms: [set/lost, durable-writes/lost, list-append/lost, predicate/lost, recovery, node-logs/crash]
    after: reversed-history
  - name: MDEV-38974
    link: https://jira.mariadb.org/browse/MDEV-38974
    what: commits are lost if all nodes crash and innodb_flush_log_at_trx_commit is not 1
    symptoms: [set/lost, durable-writes/lost, list-append/lost, predicate/lost, linearizable-register/lost-write]
    after: unsynced-crash
  - name: Minos finding galera-lost-commits
    what: a single node that crashes rolls back an acknowledged transaction that has set a savepoint
    versions: [10.11 to 10.11.99]
    symptoms: [set/lost, durable-writes/lost, list-append/lost, predicate/lost, linearizable-register/lost-write]
    after: prepared-at-restart
  - name: MDEV-38977
    link: https://jira.mariadb.org/browse/MDEV-38977
    what: updates are lost, even without faults
    symptoms: [isolation/lost-update, list-append/lost-update]
  - name: MDEV-38999
    link: https://jira.mariadb.org/browse/MDEV-38999
    what: a read misses a commit that another node has acknowledged
    symptoms: [fresh-reads, set/stale, linearizable-register/stale-read]
    after: no-sync-wait
  - name: Galera's failed state transfer
    what: a joining node aborts if its donor fails, and leaves the restart to a supervisor
    symptoms: [node-logs/crash]
    crash: {message: 'Will never receive state|gcs_core_recv.*Unrecoverable error'}
  - name: Galera's manual bootstrap
    what: after overlapping crashes, the nodes may form no primary component until an operator chooses one
    symptoms: [recovery]
    after: no-primary
  - name: Galera's lookups at the start
    what: a starting node exits if it can resolve the name of no peer
    symptoms: [node-logs/fatal]
    crash: {message: 'No address to connect'}

# The tables of dialects/mariadb.yaml hold any Unicode text, and compare it byte by byte.
accepts: [numbers, wide-numbers, empty, text, unicode, control, similar-keys, text-keys, unicode-keys,
  repeated-values, repeated-keys, decrements, 1MiB-values, 200B-keys]
