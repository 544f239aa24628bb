name: replaced-members
description: operators replace a follower and the leader by new members, and remove a member for a while

workloads:
  - {kind: register}
  - {kind: set}
  - {kind: txn}
  - {kind: sessions}
  - {kind: readers, rate: 20}   # at each node, a process that only reads: a member that was removed must not answer as if it were one
  - {kind: watch}

concurrency: 8
rate: 200
duration: 34s

faults:
  - {kind: member-replace, target: follower, at: 6s, for: 1s}
  - {kind: member-replace, target: leader, parameters: {learner: true}, at: 14s, for: 1s}   # the new member learns first, and then votes
  - {kind: member-remove, target: leader, at: 24s, for: 4s}
