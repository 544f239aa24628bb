# For the StatefulSet in etcd.yaml; docs/kubernetes.md shows how to run it as a Job.
name: leader-pod
hypothesis: writes resume within 10 s after the leader's pod is deleted
limits: {writesAgain: 10s}
blastRadius: {nodes: 1}
cluster:
  attach: [etcd-0.etcd:2379, etcd-1.etcd:2379, etcd-2.etcd:2379]
workloads: [{kind: register}, {kind: set}]
rate: 50
duration: 20s
faults:
  - kind: command
    target: leader
    at: 5s
    for: 5s
    inject: kube-fault delete {host}
    evidence: kube-fault gone {host}
    heal: kube-fault ready {host}
    parameters: {timeout: 120s, rehearsal: kill}
