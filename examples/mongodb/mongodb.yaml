name: mongodb
cluster:
  hosts: namespaces # a member finds itself in the replica set by its own address
  ports: [client]
  lists: {members: {of: all, each: '{"_id": {id}, "host": "{host}:{port}"}', separator: ", "}}
  start: mongod --replSet minos --bind_ip {host} --port {port} --dbpath {data} --nounixsocket --oplogSize 64
  setup: >-
    python3 -c 'import pymongo; pymongo.MongoClient("{host}", {port}, directConnection=True).admin.command(
    "replSetInitiate", {"_id": "minos", "members": [{members}], "settings": {"electionTimeoutMillis": 3000}})'
  adapter: python3 adapter.py {host} {port}
  leaderOnly: true
  leader: >-
    python3 -c 'import pymongo;
    print(pymongo.MongoClient("{host}", {port}, directConnection=True).admin.command("hello").get("primary"))'
  version: mongod --version
promises: {reads: linearizable, durable: true} # with write concern majority and read concern linearizable
workloads: [{kind: register}]
rate: 50
duration: 46s
faults: [{kind: partition, target: leader, at: 3s, every: 22s, for: 16s}] # long enough for a new primary to serve
