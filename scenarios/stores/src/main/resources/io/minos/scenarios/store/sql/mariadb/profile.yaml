# A single MariaDB server.
scenario: transactions
wal: db/ib_logfile0

# The dialect has the isolation levels. With innodb_snapshot_isolation, repeatable read is snapshot isolation
# (MDEV-26642). "InnoDB System Variables": with innodb_flush_log_at_trx_commit=2 a power cut can lose commits, and
# with 0 any crash can.
guarantees: {byDefault: true, settle: 2s}

settings:
  imposed:
    # This is the default since 11.6.2.
    innodb_snapshot_isolation: 'ON'
    innodb_flush_log_at_trx_commit: 1
    # These keep a node small.
    innodb_buffer_pool_size: 32M
    innodb_log_file_size: 8M
    innodb_log_buffer_size: 2M
    aria_pagecache_buffer_size: 4M
    key_buffer_size: 64K
    # Faults at system calls cannot reach the writes of io_uring.
    innodb_use_native_aio: 'OFF'
    # Clients that time out leave connections behind.
    max_connections: 500
  draw:
    - innodb_snapshot_isolation: ['ON', 'ON', 'OFF']
    - innodb_flush_log_at_trx_commit: [1, 1, 1, 1, 1, 1, 2, 0]
    - innodb_file_per_table: ['', 'OFF']
    - innodb_flush_method: ['', fsync]
    - innodb_adaptive_hash_index: ['', 'ON']
    # A short run would otherwise write no page and no checkpoint.
    - innodb_max_dirty_pages_pct: ['0', '']
    - {log_bin: ['', '', binlog], sync_binlog: ['', '', 1], log_slave_updates: ['', '', 'ON']}
    # The last value of each of these is the store's default, which Minos otherwise replaces.
    - innodb_buffer_pool_size: ['', '', '', 128M]
    - {innodb_log_file_size: ['', '', '', 96M], innodb_log_buffer_size: ['', '', '', 16M]}
    - {aria_pagecache_buffer_size: ['', '', '', 128M], key_buffer_size: ['', '', '', 128M]}

logs:
  timestamp: {pattern: '^(?<time>\d{4}-\d\d-\d\d [ \d]\d:\d\d:\d\d)', format: 'yyyy-MM-dd ppH:mm:ss'}
  exitNotice: ['\[ERROR\] (Aborting|Plugin .InnoDB. |Unknown/unsupported storage engine|InnoDB: Plugin init)']
  crashes:
    - {kind: panic, message: 'Assertion .*fail'}
    - {kind: fatal, message: '\[FATAL\] InnoDB: '}
  # InnoDB gives only the number of an error.
  excused:
    - message: 'InnoDB: .*(returned|error) (5|28|30)\b'
      under: [fails-disk, fills-disk, write-protects-disk]
      why: a server must stop when it cannot write its files
  crashReport: ['got signal \d+']
  noSpace: ['Disk is full|The table .* is full']

circumstances:
  crash: {crash: true}
  no-snapshot-isolation: {logged: 'Options: .*innodb_snapshot_isolation=(?i:off|false|0)'}

knownBugs:
  - name: MDEV-26642
    link: https://jira.mariadb.org/browse/MDEV-26642
    what: without innodb_snapshot_isolation, a transaction can update a row that is newer than its snapshot
    symptoms: [isolation/lost-update, isolation/internal, list-append/lost-update, list-append/internal]
    after: no-snapshot-isolation
  # A comment in trx_t::commit_state describes this.
  - name: InnoDB's early visibility
    what: a commit is visible before it is synced, so a crash can undo an unacknowledged write that was read
    symptoms: [linearizable-register/nonlinearizable]
    operations: [{outcome: info}]
    after: crash
  - name: InnoDB's early visibility
    what: a commit is visible before it is synced, so a crash can undo an unacknowledged write that was read
    symptoms: [set/lost]
    variant: read
    after: crash

# The tables of dialects/mariadb.yaml hold any Unicode text, and compare it byte by byte.
accepts: [numbers, wide-numbers, empty, text, unicode, control, similar-keys, text-keys, unicode-keys,
  repeated-values, repeated-keys, decrements, 1MiB-values, 200B-keys]
