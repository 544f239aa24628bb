# Once the worker has lost its database, it fails at every start.
services:
  db: {image: "redis:7", command: redis-server --protected-mode no --appendonly yes --appendfsync always}
  worker:
    image: redis:7
    restart: always
    depends_on: [db]
    stop_signal: SIGKILL
    command:
      - sh
      - -c
      - |
        [ ! -e /tmp/lock ] || { sleep 0.5; echo "error: the lock file exists"; exit 1; }
        until redis-cli -h db ping; do sleep 0.1; done
        : >/tmp/lock; redis-cli -h db blpop jobs 0
