# PostgreSQL's manual, 13.2 "Transaction Isolation". Read uncommitted behaves as read committed.
levels: {read-committed: read-committed, repeatable-read: snapshot-isolation, serializable: serializable}

# A hot standby refuses serializable transactions, and may order two commits differently from the primary.
isReplica: SELECT pg_is_in_recovery()
replicaLevels: {read-committed: read-committed, repeatable-read: parallel-snapshot-isolation}

create:
  - CREATE TABLE {table} (k TEXT PRIMARY KEY, sk TEXT, v TEXT, n BIGINT, w BIGINT)
  - CREATE INDEX ON {table} (sk)
upserts: {on-conflict: '{insert} ON CONFLICT (k) DO UPDATE SET {set}'}

# Behind a pooler, a setting of the session would reach other clients, and miss Minos's next transaction.
# Only a superuser may lower deadlock_timeout, so a deadlock would stall its workload for a second.
begin: ['SET TRANSACTION ISOLATION LEVEL {level}', "SET LOCAL lock_timeout = '100ms'"]
properties: {ApplicationName: minos, autosave: never, prepareThreshold: 1, connectTimeout: 5, socketTimeout: 60}
refusedUrls:
  '[?&]autosave=(?!never)': with autosave the driver repeats statements; remove it
  '(?i)[?&](pg)?host=[^&]*(,|%2C)': the driver must not fail over; give each node a whole URL of its own
  '[?&]preferQueryMode=simple': in simple mode the driver writes values into the statements; remove preferQueryMode

# Appendix A, "PostgreSQL Error Codes". The other classes are those of features that Minos does not use.
failed: {40P01: deadlock, 55P03: lock-timeout}
indeterminate:
  '21': cardinality-violation
  '26': invalid-statement-name
  3F: invalid-schema-name
  '53': insufficient-resources
  '54': program-limit-exceeded
  '55': object-not-in-prerequisite-state
  '57': operator-intervention
  '58': system-error
  '72': snapshot-too-old
  F0: configuration-file-error
  XX: internal-error
