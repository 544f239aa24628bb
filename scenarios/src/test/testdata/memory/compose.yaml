# ContainersTest makes the images.
services:
  store:
    image: localhost/store:1
    stop_signal: SIGKILL
    expose: [7000]
    volumes: ["./store.py:/store.py:ro", "data:/data"]
volumes:
  data:
