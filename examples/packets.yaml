name: packets
description: packets that are lost, repeated and overtaken, and a node that starts while its DNS fails; needs root
cluster: {hosts: namespaces}
workloads: [{kind: register}, {kind: txn}, {kind: set}, {kind: watch}]
duration: 28s
faults:
  - {kind: loss, target: leader, at: 2s, for: 3s}
  - {kind: duplicate, target: leader, at: 7s, for: 3s}
  - {kind: reorder, target: leader, at: 11s, for: 4s}
  - {kind: kill, target: n2, at: 17s, for: 1s}            # a node looks up its peers only when it dials them
  - {kind: dns-failure, target: n2, at: 17s, for: 6s}
