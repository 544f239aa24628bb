services:
  store:
    image: python:3-slim
    entrypoint: python3 /group_commit.py 0.0.0.0 7000 /data /var/datalog/log ${ORDER}
    expose: [7000]
    stop_signal: SIGKILL
    volumes: ["./group_commit.py:/group_commit.py:ro", "data:/data", "log:/var/datalog"]
volumes: {data: {}, log: {}}
