# The twin of retry-storm.yaml. Its clients back off, and add at most one retry to ten requests, so Redis has capacity
# left to work off its queue. This run is VALID.
name: retry-budget
description: Redis recovers from a surge, because its clients have a retry budget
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
retry: {attempts: 4, backoff: 200ms, budget: 10%}
faults:
  - {kind: surge, parameters: {factor: 6}, at: 3s, for: 1s}
limits:
  after: {within: 5s, errors: 10%}
