# kine on SQLite.
wal: db/state.db-wal
guarantees:
  # SQLite documents that with kine's default, synchronous=NORMAL, a power cut may undo transactions.
  except: [power-cut]
  strongestWith: {sqlite.synchronous: [full, extra]}
  # kine takes revisions for two keys of its own, and for the rows with which it fills gaps (its docs/flow.md).
  sparseRevisions: true

# Go never ends an idle thread.
resources: {ignore: [threads]}

settings:
  # kine acknowledges a compaction and yet keeps the last 1,000 revisions, which in a short run is nearly all. Its
  # progress notifications come every 5 s, and its log has colours unless it is JSON.
  imposed: {compact-min-retain: 0, watch-progress-notify-interval: 500ms, log-format: json}
  draw:
    - sqlite.synchronous: [full, '']
    - poll-batch-size: ['', 5]
    - client.plain-puts: [false]
    # The last value of each of these is the store's default, which Minos otherwise replaces.
    - watch-progress-notify-interval: ['', '', 5s]
