# Every field is explained in Minos's docs/reference/compose.md.
name: "NAME"
cluster:
  compose:
CLUSTER
workloads: [{kind: WORKLOAD}]
rate: 50
duration: 25s
storm: # random faults that overlap, as fast as your store recovers
  kinds:
    - partition
    - pause
    - kill
