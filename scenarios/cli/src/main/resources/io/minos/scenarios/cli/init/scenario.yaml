# Every field is explained in Minos's docs/adapters.md and docs/reference/cluster.md.
name: "NAME"
cluster:
  nodes: 3
  ports: [peer] # Minos chooses the numbers: {port} for clients, and {peer-port}
  lists:
    primary: {of: first, each: "{host}:{peer-port}"} # also of: others, all or self
COMMANDS
  # The shapes of keys and values that your store takes; 'minos doctor' tries each.
  accepts: [numbers, wide-numbers, empty, text, unicode, control, similar-keys, text-keys, unicode-keys, repeated-values, lease-moves, lock-moves, ended-leases, long-leases, prefixes, 1KiB-values, 200B-keys]
  leader: echo n1 # replace it with a command that prints the leader's name or address
  version: echo 0.1.0 # replace it with a command that prints the version
  # hosts: namespaces # for nodes that tell each other their addresses
promises: {reads: linearizable} # what your store's manual says: also sequential, read-your-writes or eventual
workloads: [{kind: register}]
rate: 50
duration: 20s
storm: # random faults that overlap, as fast as your store recovers; 'minos faults' lists the kinds
  kinds: [partition, pause, kill]
  for: 1ms..2s # the longest should outlast an election
