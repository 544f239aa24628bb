# Redis serves 40 requests a second, and gets 15. After a surge of one second, its queue is longer than the clients'
# timeout. Every request now times out and is sent four times, so the queue never shrinks. This run is INVALID.
name: retry-storm
description: Redis stays down after a surge, because its clients retry at once
hypothesis: Five seconds after a surge, the service is back to normal
cluster:
  nodes: 1
  start: redis-server --bind {host} --port {port} --dir {data} --appendonly no --enable-debug-command local
  adapter: python3 -I -S adapter.py {host} {port}
  version: redis-server --version
workloads: [{kind: register}]
duration: 12s
arrivals: open-loop
rate: 15
concurrency: 50
retry: {attempts: 4}
faults:
  - {kind: surge, parameters: {factor: 6}, at: 3s, for: 1s}
limits:
  after: {within: 5s, errors: 10%}
