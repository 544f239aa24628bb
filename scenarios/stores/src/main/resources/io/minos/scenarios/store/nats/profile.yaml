wal: jetstream/*/streams/*/msgs/*.blk
guarantees:
  availableWith: majority
  # By default a server syncs every two minutes, and the manual says that a crash of its OS may then lose writes.
  except: [power-cut]
  strongestWith: {sync_interval: [always], jetstream.sync_interval: [always]}
  # The clients' fences take revisions too.
  sparseRevisions: true
# It is 4 to 9 s, and no setting changes it (server/raft.go).
time: {electionTimeout: 4s}

stacks: {http: /stacksz, peerPort: 2}
resources:
  metrics: {http: /varz, peerPort: 2}
  gauges: [connections, routes]
  ignore: [threads]

settings:
  # A watch may skip the values that a bucket no longer has, and by default it keeps only the last of each key.
  imposed: {bucket.history: 64}
  draw:
    - sync_interval: [always, always, 1s, '']
    - bucket.history: [1, 1, 5, 64]
    - bucket.allow_direct: [true, true, false]
    - bucket.compression: ['', '', true]
    - cluster.pool_size: ['', -1]
