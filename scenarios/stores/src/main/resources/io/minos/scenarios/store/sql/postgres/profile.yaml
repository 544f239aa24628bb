# The titles in quotes are those of PostgreSQL's manual. The dialect has the guarantees of the isolation levels, and
# PostgresStore those that depend on other settings.
store: postgres
scenario: transactions
# "Reliability": a commit survives a crash and a power cut.
guarantees: {byDefault: true, settle: 2s, availableWith: all}
wal: postgres/pg_wal/0???????????????????????
# "Shutting Down the Server": after SIGTERM the server would wait for its clients.
stopSignal: INT
# A new standby answers only after it has copied the primary, which may be the node that is down.
peers: {waitForAll: true}

settings:
  imposed:
    replication: synchronous
    # As under a cluster manager, a server that has crashed exits, and Minos starts it again.
    restart_after_crash: 'off'
    # These keep the server within a node's small disk. A standby that falls further behind cannot catch up.
    shared_buffers: 16MB
    max_wal_size: 32MB
    min_wal_size: 4MB
    wal_keep_size: 128MB
    # A commit that waits for a standby keeps its connection after the client has given up.
    max_connections: 300
    # The defaults are longer than the clients' lock timeout, and than most faults.
    deadlock_timeout: 20ms
    wal_receiver_timeout: 5s
    wal_sender_timeout: 5s
    wal_retrieve_retry_interval: 200ms
    # Many transactions abort, and each should log only one line.
    log_error_verbosity: terse
    log_min_error_statement: panic
  draw:
    - replication: ['', '', '', asynchronous]
    - synchronous_commit: ['', '', remote_apply, remote_apply, local, 'off']
    - replica-reads: ['', true]
    - hot_standby_feedback: ['', 'on']
    - shared_buffers: ['', 1MB, 128MB]
    - {max_wal_size: ['', 2MB, 1GB], min_wal_size: ['', 2MB, 80MB]}
    - wal_compression: ['', 'on']
    - {commit_delay: ['', 2000], commit_siblings: ['', 1]}
    - autovacuum_naptime: ['', 1s]
    - {enable_seqscan: ['', 'off', 'off'], enable_indexscan: ['', '', 'off']}
    - max_pred_locks_per_page: ['', 0, 32]
    # The last value of each of these is the store's default, which Minos otherwise replaces.
    - deadlock_timeout: ['', '', '', 1s]
    - wal_retrieve_retry_interval: ['', '', '', 5s]

logs:
  from: [kine/postgres]
  crashes:
    - {kind: panic, message: '^TRAP: '}
  # A panic that quotes the error of a full or failing disk is excused for every store.
  excused:
    - message: 'PANIC:  could not (locate a valid checkpoint record|read from (log|WAL) segment)'
      under: [damages-files]
      why: a server must not start on a damaged WAL
  crashReport: ['PANIC:  |was terminated by signal']
  exitNotice: ['is shut down|restart_after_crash|startup process (failure|\(PID \d+\) exited)']

terms: {leader: primary}

# A text cannot hold NUL.
accepts: [numbers, wide-numbers, empty, text, unicode, similar-keys, text-keys, unicode-keys, repeated-values, repeated-keys, decrements, 1MiB-values, 1KiB-keys]
