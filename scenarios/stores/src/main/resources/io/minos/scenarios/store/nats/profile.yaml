wal: jetstream/*/streams/KV_minos/msgs/*.blk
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
    # Only a full block is compressed, and the usual one holds 4 MB. Compression is rare, since a crash then often
    # ends the run with nats-compressed-crash.
    - bucket.compression: ['', '', '', '', '', '', '', true]
      bucket.small_blocks: ['', '', '', true, true, true, true, true]
    - client.purge: ['', '', true]
    - jetstream.key: ['', '', '', '', minos, minos]
      jetstream.cipher: ['', '', '', '', chachapoly, aes]
    - cluster.write_deadline: ['', 500ms]
    - cluster.pool_size: ['', -1]

circumstances:
  server-crash: {crash: true}
  damaged-compressed-block: {logged: 'smb\.truncate: error reading compression reader'}
  # The server logs this every 2 s, once for each entry that it removes.
  slow-catch-up: {logged: ' - S-\S+\] Expected first catchup entry to be a snapshot and peerstate', ongoing: true}

# These have their pages in docs/findings.
knownBugs:
  - name: Minos finding nats-compressed-crash
    what: the recovery from a crash damages a compressed stream, whose replica then never starts
    versions: [2.15 to 2.15.99]
    symptoms: [recovery, convergence/behind]
    after: damaged-compressed-block
  - name: Minos finding nats-refused-update
    what: a former leader refuses a conditional write that the new leader applies
    versions: [2.12 to 2.15.99]
    symptoms: [linearizable-register/from-nowhere, responses/unwritten, versions]
    # The refusal shows the request's own value.
    operations: [{f: [cas], value: {succeeded: false, value: $own, kv.value: $own}}]
    after: leader-change
    step: failed-write-applied
    consequences: [linearizable-register/from-nowhere, versions, watch/phantom, responses/unwritten]
  # Another request reads the value that was refused.
  - name: Minos finding nats-refused-update
    what: a former leader refuses a conditional write that the new leader applies
    versions: [2.12 to 2.15.99]
    symptoms: [responses/unwritten]
    operations: [{f: [cas], culprit: false}]
    after: leader-change
    step: failed-write-applied
    consequences: [linearizable-register/from-nowhere, versions, watch/phantom, responses/unwritten]
  - name: Minos finding nats-slow-catch-up
    what: a former leader needs 2 s for each uncommitted write before it catches up
    versions: [2.15 to 2.15.99]
    symptoms: [convergence/behind, recovery/no-writes, recovery/stuck-majority, watch/live]
    after: slow-catch-up
  - name: Minos finding nats-repeated-event
    what: a watch of the Java client delivers an event again after a server has restarted
    versions: [2.15 to 2.15.99]
    symptoms: [watch/unique]
    after: server-crash
    step: repeated-event

# max_payload is 1 MiB with the headers. Keys allow few characters, and the client escapes the others.
accepts: [numbers, wide-numbers, empty, text, unicode, control, bytes, similar-keys, repeated-values, prefixes, 1000KiB-values, 256B-keys]

states:
  just-elected: {from: 'new stream leader for .*KV_minos'}
  stopping: {from: 'Initiating Shutdown', for: 10s, by: stop}
  without-quorum: {from: 'has NO quorum'}
  # Without debug logging, a server logs only the end of a catch-up.
  ending-catch-up: {from: 'Catchup for stream .* complete', by: lag, mebibytes: 9}
  saving-metadata: {from: 'Metalayer blocking snapshot starting', until: 'Metalayer blocking snapshot took', by: stop, since: 2.12.5}
  under-back-pressure: {from: 'Slow Consumer Detected', by: stall, mebibytes: 24, needs: [cluster.write_deadline]}
  beginning-block: {file: 'streams/KV_[^/]*/msgs/\d+\.blk$', for: 200ms, by: load, mebibytes: 9, settings: [bucket.compression, bucket.small_blocks]}
