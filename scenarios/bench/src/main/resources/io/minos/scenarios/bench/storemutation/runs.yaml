# The stages that a mutant meets in turn. `scenario` replaces fields of store.yaml, `without` names workloads to omit,
# and `classes` limits a stage to their mutants, and those that no other stage reaches. Watches and leases have a stage
# to themselves, because a run with them waits for seconds at its end.
stages:
  - name: load
    classes: [CachedTable, WriteBatch, DataRequest, PlainNode, PlainSession]
    without: [watch, lease, lock, ballast, long-lived, vanishing]
    scenario: {duration: 2s, rate: 1000}
  - name: faults
    classes: [CachedTable, WriteBatch, DataRequest, PlainNode, PlainSession, DurableFiles]
    without: [watch, lease, lock]
    scenario:
      duration: 4s
      rate: 1000
      timeout: 1s
      faults:
        - {kind: partition, target: n2, at: 300ms, for: 1200ms}
        - {kind: kill, target: n1, at: 2500ms, for: 100ms}
  - name: leases
    classes: [LeaseKeeper, WriteBatch, PlainNode]
    scenario:
      workloads: [{kind: register}, {kind: watch}, {kind: lease}, {kind: lock}, {kind: long-lived}]
      duration: 5s
      timeout: 1s
      faults:
        - {kind: partition-one-way, target: n2, at: 2500ms, for: 1s}
        - {kind: kill, target: n1, at: 4s, for: 100ms}
  - name: sweep
    classes: [DurableFiles]
    sweepStates: 20
    nodes: 1
    scenario: {workloads: [{kind: register}, {kind: set}]}

# The workloads and fields that an older Minos may refuse. It then runs without them.
newer: [shapes, ballast, long-lived, vanishing]

# The control injects each kind of fault at the primary and then at a replica, but for these exceptions.
control:
  replicaOnly: [bit-flip, wipe, torn-end, roll-back]
  namespaces: [loss, duplicate, reorder]
  besideRegister: [readers, watch, ballast, long-lived, vanishing]
  fields:
    command:
      inject: kill -STOP {pid}
      heal: kill -CONT {pid}
      evidence: grep -q stopped /proc/{pid}/status
  inapplicable:
    member-replace: &members the members are fixed
    member-add-learner: *members
    member-remove: *members
    transfer-leader: &primary the primary is fixed
    failover: *primary
    surge: the load is a closed loop
    upgrade: the store has one version
    failpoint: adapters have no failpoints
    restore: adapters have no backups
    dns-failure: &names the store looks up no names
    new-address: *names
    memory-limit: it needs a cgroup, and kill ends the store in the same way
