name: failpoints
description: a leader that is slow to save its log, and a follower that panics in a commit; needs an etcd that was built with gofail
workloads: [{kind: register}, {kind: txn}, {kind: set}, {kind: watch}]
duration: 24s
faults:
  - {kind: failpoint, target: leader, parameters: {name: raftBeforeSave, term: 'sleep("300ms")'}, at: 3s, for: 4s}
  - {kind: failpoint, target: follower, parameters: {name: beforeCommit, term: panic}, at: 12s, for: 3s}
