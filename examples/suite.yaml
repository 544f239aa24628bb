# What a campaign runs: every scenario on every target with every seed. See docs/reference/scenario.md#suites.
scenarios: [smoke, partitions, kills, pauses, disk-full]
targets: [reference]      # or etcd, etcd:PATH; avoidKnownBugs: true leaves out what triggers a known bug
seeds: 1..8
