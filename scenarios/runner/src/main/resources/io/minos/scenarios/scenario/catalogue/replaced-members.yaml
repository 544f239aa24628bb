name: replaced-members
description: operators replace a follower and the leader by new members, and remove a member for a while

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: readers, rate: 20}   # one client per node only reads, because a removed member must not serve stale reads
  - {kind: watch}

concurrency: 8
rate: 200
duration: 34s

faults:
  - {kind: member-replace, target: follower, at: 6s, for: 1s}
  - {kind: member-replace, target: leader, parameters: {learner: true}, at: 14s, for: 1s}   # the new member joins as a learner, and is then promoted
  - {kind: member-remove, target: leader, at: 24s, for: 4s}
