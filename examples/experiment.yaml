# A chaos experiment. Rehearse it on this machine, then add --attach and --hosts; see docs/experiments.md.
name: losing-a-leader
hypothesis: writes resume within 10 s after the leader is cut off, and the errors end with the fault
limits:
  writesAgain: 10s
  after: {within: 5s, errors: 1%}
abort: {withoutSuccess: 12s}
blastRadius: {nodes: 1}
workloads: [{kind: register}]
rate: 50
timeout: 1s
duration: 30s
faults:
  - {kind: partition, target: leader, at: 5s, for: 15s}
