# kine on SQLite with a sync at each commit, and with only the requests that Kubernetes sends.
name: kine-safe
cluster:
  target: kine
  flags: {sqlite.synchronous: full}
workloads: [{kind: kubernetes}]
concurrency: 6
rate: 100
duration: 9s
faults:
  - {kind: client-partition, at: 1s, for: 1s}
  - {kind: kill, at: 3s, for: 500ms}
  - {kind: pause, at: 5s, for: 1s}
  - {kind: power-cut, at: 7s, for: 500ms}
