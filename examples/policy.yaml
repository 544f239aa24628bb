# What a build must show before it ships: the campaign of suite.yaml meets it. See docs/reference/policy.md.
#   minos gate policy.yaml RUNS --candidate suite.yaml
targets: [reference]      # or etcd 3.6
scenarios: {smoke: 8, partitions: 8, kills: 8, pauses: 8, disk-full: 8}
maxAge: 14d
checks: [linearizable-register, linearizable-txn, watch, durability]
faults: 40
limits: {withoutSuccess: 20s}
bugs: {oneRunIn: 10, confidence: 95%}
