# Every field is explained in Minos's nemesis/docs/containers.md.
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
