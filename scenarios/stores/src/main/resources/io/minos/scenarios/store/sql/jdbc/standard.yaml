# Standard SQL, on which every dialect builds.

# The isolation levels that the database offers, each with the model that it guarantees.
levels:
  read-uncommitted: read-uncommitted
  read-committed: read-committed
  repeatable-read: repeatable-read
  serializable: serializable

# A query that returns true on a replica, and the levels that replicas offer.
isReplica: ''
replicaLevels: {read-committed: read-committed}

create:
  - CREATE TABLE {table} (k VARCHAR(200) PRIMARY KEY, sk VARCHAR(200), v VARCHAR(20000), n BIGINT, w BIGINT)
  - CREATE INDEX {table}_sk ON {table} (sk)
append: "{table}.v || ' ' || :text"
# The database's own statements for an upsert, by name.
upserts: {}

# Statements for each new connection, and the driver's properties.
session: []
properties: {}
# Statements at the start of each transaction. Unless one has {level}, the driver sets the level for the whole session.
begin: []
# Whether a connection with an open transaction is aborted. JDBC lets a driver commit when it is only closed.
abort: true
# Patterns of URLs, each with the reason why a run on it would be wrong.
refusedUrls:
  '(?i)[?&;](auto_?reconnect|transactionReplay)(?!=false)\b': the driver must not reconnect or retry; remove that property
  '//[^/?;]*,|:(replication|loadbalance|sequential|failover|aurora):': the driver must not fail over; give each node a whole URL of its own, with commas between them

# The names of errors, by SQLSTATE, its class or the vendor's code, as in 'code 1205'. The most specific entry counts.
# A COMMIT has failed only after an error that is listed here. Any other leaves it indeterminate.
failed:
  '23': constraint-violation
  '40': transaction-rollback
  '40001': serialization-failure
indeterminate:
  '08': connection-exception
  '0A': feature-not-supported
  '22': data-exception
  '25': invalid-transaction-state
  '28': invalid-authorization
  '3B': savepoint-exception
  '3D': invalid-catalog-name
  '40003': statement-completion-unknown
  '42': syntax-or-access-error
  HYT00: statement-timeout
