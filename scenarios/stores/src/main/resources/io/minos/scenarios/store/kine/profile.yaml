# kine on SQLite.
wal: db/state.db-wal
guarantees:
  except: [power-cut]
  strongestWith: {sqlite.synchronous: [full, extra]}
  sparseRevisions: true

settings:
  imposed: {compact-min-retain: 0, watch-progress-notify-interval: 500ms, log-format: json}
  draw:
    - sqlite.synchronous: [full, '']
    - poll-batch-size: ['', 5]
    - client.plain-puts: [false]
