name: operators
description: a backup that is restored, a fourth member, and a follower that is killed while a snapshot is on its way to it
workloads: [{kind: register}, {kind: txn}, {kind: set}, {kind: watch}]
duration: 36s
faults:
  - {kind: restore, target: follower, at: 4s, for: 1s}
  - {kind: member-add-learner, at: 7s, for: 3s}
  - {kind: slow-link, target: n2, parameters: {rate: 32KiB}, at: 12s, for: 20s}   # a small snapshot would arrive before anybody sees it
  - {kind: partition, target: n2, at: 13s, for: 12s}
  - {kind: kill, target: follower, at: 25s, when: {snapshotOnItsWay: true}, for: 1s}
