# The plain store. The benchmark adds the parameters, and each run's duration and faults.
name: plain
cluster:
  nodes: 2
  lists:
    primary: {of: first, each: "{host} {peer-port}"}
  start: &start >-
    {java} -Xmx1g -Xms16m -Xrs -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dplain.coverage={coverage}
    -cp {classes} io.minos.scenarios.bench.plainstore.PlainServer
    {id} {data} {host} {port} {peer-port} {primary}
  join: *start
  adapter: perl {adapter} {host} {port}
  leader: echo n1
  operators:
    snapshot: {run: "perl {adapter} {host} {port} checkpoint"}
    compact: {run: "perl {adapter} {host} {port} checkpoint"}
    defragment: {run: "perl {adapter} {host} {port} checkpoint"}
  speaks: [lin-kv, delete, g-set, txn-rw-register, txn-list-append, counter, bank, total-queue, fifo-queue, kafka,
    unique-ids, watch, lease, lock]
  accepts: &shapes [numbers, wide-numbers, empty, text, unicode, control, similar-keys, text-keys, unicode-keys,
    repeated-values, repeated-keys, decrements, lease-moves, lock-moves, ended-leases, long-leases, prefixes,
    1MiB-values, 1KiB-keys]
shapes: *shapes
workloads: [{kind: register}, {kind: readers}, {kind: set}, {kind: txn}, {kind: long-fork}, {kind: list-append},
  {kind: counter}, {kind: bank}, {kind: total-queue}, {kind: fifo-queue}, {kind: kafka}, {kind: unique-ids},
  {kind: watch}, {kind: lease}, {kind: lock}, {kind: ballast, keys: 1000}, {kind: long-lived}, {kind: vanishing}]
rate: 400
