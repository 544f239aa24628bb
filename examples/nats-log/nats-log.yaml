# NATS acknowledges a message before it is on disk, unless sync_interval is "always". With --set sync=5s, the power cut
# loses acknowledged messages, as Jepsen found (nats-server 7564). It needs nats-server 2.11 or newer.
name: nats-log
description: logs on a JetStream stream, through an adapter
parameters: {sync: always}
cluster:
  lists:
    routes: {of: others, each: '"nats-route://{host}:{peer-port}"', separator: ", "}
    advertised: {of: self, each: "{host}:{peer-port}"}
  files:
    nats.conf: |
      server_name: {name}
      listen: "{host}:{port}"
      jetstream { store_dir: "{data}", sync_interval: "{sync}" }
      cluster { name: logs, listen: "{host}:{peer-port}", advertise: "{advertised}", routes: [{routes}] }
  start: nats-server -c {data}/nats.conf
  version: nats-server --version
  setup: python3 jetstream.py {host}:{port} {nodes}
  adapter: python3 jetstream.py {host}:{port}
  speaks: [kafka]
workloads: [{kind: kafka}]
rate: 100
duration: 10s
faults:
  - {kind: power-cut, target: all, at: 7s, for: 1s, parameters: {state: nothing}}
