# A bit flips in the message file of one node, which stays a member and may lead (nats-server 7549). The restart makes
# the nodes write Raft snapshots, so that their Raft logs no longer repair the file.
name: nats-damaged-messages
cluster:
  target: nats
  flags: {sync_interval: always}
promises: {detects: {bit-flip: ["*/streams/*.blk"]}}
workloads: [{kind: set}]
concurrency: 6
rate: 100
duration: 16s
faults:
  - {kind: rolling-restart, target: all, at: 4s, for: 2s}
  - {kind: bit-flip, target: follower, parameters: {files: "*/streams/*.blk", stays: true}, at: 10s, for: 3s}
