# kine opens SQLite with synchronous=NORMAL, with which SQLite documents that a power cut may undo committed
# transactions. The run is INVALID.
name: kine-power-cut
cluster: {target: kine}
workloads: [{kind: kubernetes}]
concurrency: 6
rate: 100
duration: 4s
faults:
  - {kind: power-cut, at: 2s, for: 500ms, parameters: {state: nothing}}
