wal: jetstream/*/streams/*/msgs/*.blk
guarantees:
  except: [power-cut]
  strongestWith: {sync_interval: [always], jetstream.sync_interval: [always]}
  sparseRevisions: true
time: {electionTimeout: 4s}

settings:
  imposed: {bucket.history: 64}
  draw:
    - sync_interval: [always, always, 1s, '']
    - bucket.history: [1, 1, 5, 64]
    - bucket.allow_direct: [true, true, false]
    - bucket.compression: ['', '', true]
    - cluster.pool_size: ['', -1]
