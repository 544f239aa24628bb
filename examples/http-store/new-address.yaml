name: http-store-new-address
description: the nodes know each other by name, and return at other addresses
cluster:
  hosts: namespaces
  lists: {names: {of: all, each: "{name}={dns-name}:{peer-port}", separator: ","}}
  start: python3 store.py --name {name} --host {host} --port {port} --peer-port {peer-port} --cluster {names} --data {data}
  adapter: python3 adapter.py {host} {port}
promises: {survives: [new-address]}
workloads: [{kind: register}]
rate: 100
duration: 7s
faults:
  - {kind: new-address, target: n1, at: 1s, for: 300ms}
  - {kind: new-address, target: "n1,n2", at: 3s, for: 300ms, parameters: {swap: true}}
  - {kind: new-address, target: all, at: 5s, for: 300ms}
