# Valkey shares this profile, except for the known bugs, the terms and the states.
store: redis
guarantees:
  # Replication is asynchronous, so a failover may lose acknowledged writes, and the replicas converge later.
  reads: eventual
  durable: false
  # These end a server, or can keep the master silent until the Sentinels fail over. A drawn latency is too small.
  lostUnder: [ends-process, changes-members, transfer-leader, cuts-links, -latency, stalls, fills-disk, fails-disk,
    skews-clock, runs-command]
  # The commands in the append-only file have no checksum, so a server serves a value with a flipped bit.
  except: [bit-flip]
  notJudged: [revision, serializable-reads, durability]

resources:
  metrics: {send: "INFO\r\nQUIT\r\n"}
  gauges: [connected_clients, blocked_clients, connected_slaves, pubsub_channels]

settings:
  draw:
    - appendfsync: [always, everysec]
    - repl-backlog-size: ['', 16kb]
    - repl-diskless-sync: ['yes', 'no']
    - auto-aof-rewrite-min-size: ['', 16kb]
    # The last value of each of these is the store's default, which Minos otherwise replaces.
    - repl-diskless-sync-delay: ['', '', '', 5]

logs:
  crashReport: ['(REDIS|VALKEY) BUG REPORT START']
  excused:
    - message: 'reading the append only file|Short read or OOM loading DB|Internal error in RDB reading'
      under: [damages-files]
      why: a server must not start on a damaged file
    - message: 'recover from AOF write error when the AOF fsync policy is'
      under: [fills-disk, fails-disk]
      why: with appendfsync always, a server stops when it cannot write a command whose reply is due
  noSpace: ['(?i)MISCONF']
  snapshotInstalled: ['REPLICA sync: Finished with success']

circumstances:
  power-cut: {faults: [loses-unsynced-data]}

knownBugs:
  - name: Redis issue 5177
    link: https://github.com/redis/redis/issues/5177
    what: after a power cut, the append-only file ends in zeros, and the server exits at every start
    versions: [4.0 to 8.4.99]
    symptoms: [recovery/no-writes, recovery/node-down]
    crash: {message: 'Bad file format reading the append only file'}
    after: power-cut

terms:
  leader: master
  requests: {read: GET, write: SET, add: SET, delete: DEL, txn: MULTI … EXEC, range: a script with KEYS,
    members: a script with KEYS, final-read: a script with KEYS}
  notation: >-
    Each node is a server and a Sentinel, and a fault hits both. A client asks the Sentinel of its node for the master
    and sends its command there, inside `MULTI` … `EXEC` and without `WAIT`.
  caveat: >-
    **This may be documented behaviour.** The run demanded linearizability, but Redis replicates asynchronously, so a
    failover can lose acknowledged writes.

# Keys and values are binary safe.
accepts: [numbers, wide-numbers, empty, text, unicode, control, bytes, similar-keys, text-keys, unicode-keys, repeated-values, repeated-keys, 1MiB-values, 1KiB-keys]

states:
  sending-snapshot: {from: 'Starting BGSAVE for SYNC', until: 'Synchronization with replica .* succeeded', by: lag, writes: [400], needs: [repl-backlog-size]}
  installing-snapshot: {from: 'REPLICA sync: receiving', until: 'REPLICA sync: Finished with success', by: lag, writes: [400], needs: [repl-backlog-size]}
  rewriting-log: {from: 'Background append only file rewriting started', until: 'Background AOF rewrite (finished|terminated)'}
