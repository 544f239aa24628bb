# Galera does not sync the files of a state transfer, and a node that loses them may not start again. The commands
# stand in for the kernel, which would write them back within about 30 s.
name: galera-power-cut
description: all nodes lose power at once, three times, while clients insert rows

cluster: {target: "mariadb:galera"}
workloads: [{kind: set}]
duration: 12s
faults:
  - {kind: power-cut, target: all, at: 3s, for: 500ms, parameters: {state: nothing}}
  - {kind: command, target: all, at: 4s, when: {recovered: true}, for: 100ms,
     inject: "sync -f {data} && touch {data}/synced", evidence: "test -e {data}/synced", heal: "rm -f {data}/synced"}
  - {kind: power-cut, target: all, at: 6s, for: 500ms, parameters: {state: nothing}}
  - {kind: command, target: all, at: 7s, when: {recovered: true}, for: 100ms,
     inject: "sync -f {data} && touch {data}/synced", evidence: "test -e {data}/synced", heal: "rm -f {data}/synced"}
  - {kind: power-cut, target: all, at: 9s, for: 500ms, parameters: {state: nothing}}
