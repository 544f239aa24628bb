# The worker names its database only in its command. The database needs more time to stop than Minos gives by default.
services:
  db:
    image: redis:7
    stop_grace_period: 1m
    command:
      - sh
      - -c
      - |
        trap 'sleep 4; echo "saw its grace period"; exit' TERM
        redis-server --protected-mode no --appendonly yes --appendfsync always & wait
  worker:
    image: redis:7
    restart: always
    stop_signal: SIGKILL
    command:
      - sh
      - -c
      - |
        redis-cli -h db ping || exit
        [ ! -e /tmp/worked ] || echo "saw its database again"
        : >/tmp/worked; echo working; redis-cli -h db blpop jobs 0
