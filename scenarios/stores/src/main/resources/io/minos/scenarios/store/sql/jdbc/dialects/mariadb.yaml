# MariaDB's documentation, "SET TRANSACTION". At repeatable read a transaction reads from a snapshot, but it updates
# the latest version of a row and then sees that version. Only innodb_snapshot_isolation rejects such an update.
levels:
  read-uncommitted: read-uncommitted
  read-committed: read-committed
  repeatable-read: read-committed
  serializable: serializable

# utf8mb4_bin ignores trailing blanks. MySQL lacks utf8mb4_nopad_bin, and skips the comments that MariaDB executes.
create:
  - >-
    CREATE TABLE {table} (k VARCHAR(200) /*M!100202 COLLATE utf8mb4_nopad_bin */ PRIMARY KEY,
    sk VARCHAR(200) /*M!100202 COLLATE utf8mb4_nopad_bin */, v LONGTEXT /*M!100202 COLLATE utf8mb4_nopad_bin */,
    n BIGINT, w BIGINT, INDEX (sk))
    ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4 COLLATE utf8mb4_bin
append: "CONCAT({table}.v, ' ', :text)"
upserts: {on-duplicate-key: '{insert} ON DUPLICATE KEY UPDATE {set}'}

# A server's own defaults might truncate values, substitute an engine without transactions, or chain transactions.
session:
  - >-
    SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', completion_type = 'NO_CHAIN',
    innodb_lock_wait_timeout = 1
# The driver aborts by sending KILL on a new connection. After a restart or behind a proxy, the id that it names may be
# another client's. The server rolls back when a connection is closed.
abort: false
properties:
  useServerPrepStmts: true
  transactionReplay: false
  permitRedirect: false
  pool: false
  allowLocalInfile: false
  connectTimeout: 5000
  socketTimeout: 60000
  sslMode: disable    # Servers before 11.4 have no certificate by default. A URL's own sslMode overrides this.
refusedUrls:
  '(?i)[?&](pool|permitRedirect)(?!=false)\b': the driver must not pool or redirect connections; remove that property
  '(?i)[?&]useAffectedRows(?!=false)\b': useAffectedRows hides whether an update has found its row; remove it
  '(?i)^jdbc:\w+:[\w-]+:': the driver must not fail over; begin each URL with jdbc:mariadb:// or jdbc:mysql://

# "MariaDB Error Code Reference". Galera also reports a failed certification as a deadlock.
failed: {code 1020: record-changed, code 1213: deadlock}
# A node that leaves the primary component during a COMMIT cannot know whether the others have its write set.
indeterminate:
  code 1021: disk-full
  code 1047: node-not-ready
  code 1114: table-full
  code 1180: error-during-commit
  code 1205: lock-timeout
  '70100': query-interrupted
