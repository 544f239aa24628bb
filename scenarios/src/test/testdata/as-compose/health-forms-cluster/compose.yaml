# As in the usual files for a MongoDB replica set, a health check forms the cluster, and no service awaits it.
services:
  a: {image: "redis:7", command: redis-server --protected-mode no --repl-diskless-sync-delay 0}
  b:
    image: redis:7
    healthcheck: {test: 'echo "saw replicaof: $$(redis-cli replicaof a 6379 | head -c 2)" >/proc/1/fd/1', interval: 3s}
