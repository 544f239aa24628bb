name: consul
cluster:
  hosts: namespaces # Consul's servers gossip their addresses
  ports: [raft, serf]
  lists: {join: {of: others, each: "-retry-join={host}:{serf-port}"}}
  files:
    consul.hcl: |
      disable_update_check = true
      performance { raft_multiplier = 1 }
      ports { http = {port}, server = {raft-port}, serf_lan = {serf-port}, serf_wan = -1, dns = -1 }
  start: >-
    consul agent -server -bootstrap-expect={nodes} -node={name} -bind={host} -client={host} -data-dir={data}
    -config-file={data}/consul.hcl -disable-host-node-id -retry-interval=1s {join}
  adapter: python3 adapter.py {host} {port}
  leader: curl -sSf --noproxy * http://{host}:{port}/v1/status/leader
  version: consul version
promises: {reads: linearizable, durable: true} # in the consistency mode "consistent", which the adapter asks for
workloads: [{kind: register}]
rate: 50
duration: 30s
faults: [{kind: partition, target: leader, at: 3s, every: 13s, for: 6s}]
