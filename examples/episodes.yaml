name: episodes
description: a follower crashes while it installs a snapshot, and a new leader is stopped after one write
cluster:
  flags: {snapshot-count: 10, experimental-snapshot-catchup-entries: 5}
workloads: [{kind: register}, {kind: set}]
episodes:
  - name: crash in a snapshot
    node: follower
    steps:
      - {kind: kill}
      - {writes: 50, within: 60s}
      - {heal: kill}
      - {await: installing-snapshot, target: node, within: 60s}
      - {kind: kill, for: 100ms}
  - name: one write between two elections
    node: leader
    steps:
      - {load: paused}
      - {kind: partition}
      - {await: just-elected, target: peers, within: 60s}
      - {writes: 1, within: 60s}
      - {kind: rolling-restart, parameters: {waits: false}, for: 100ms}
