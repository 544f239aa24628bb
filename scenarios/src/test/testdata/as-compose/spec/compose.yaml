# Each service prints what it sees, in lines that begin with "saw".
include: [sub/compose.yaml]
x-script: &script
  image: localhost/shell
  stop_signal: SIGKILL
  dns_opt: ["timeout:1", "attempts:1"]
  volumes: ["./services.sh:/services.sh:ro", "order:/order"]
services:
  gate:
    <<: *script
    command: sh /services.sh gate
    healthcheck: {test: [CMD, sh, /services.sh, gate_check], interval: 1s, timeout: 60s, retries: 3}
    networks: {default: {aliases: [Door.Of-The-Stack.example]}}
  probe:
    <<: *script
    extends: {file: base.yaml, service: base}
    image: localhost/with-volume
    command: sh /services.sh probe
    depends_on: {gate: {condition: service_healthy}, sub: {condition: service_completed_successfully}}
    hostname: own-name
    extra_hosts: ["elsewhere:127.0.0.9"]
    env_file: [probe.env]
    init: true
    working_dir: /tmp
    ulimits: {nofile: 900, nproc: 4000}
    tmpfs: [/scratch]
    environment: {DOLLAR: "a$$b $${c} `id`", FROM_DOT_ENV: "${GREETING}"}
    volumes: ["./services.sh:/services.sh:ro", "order:/order", "./probe.env:/a b/$$x:ro", "./static:/static",
      "./certificates:/etc/secrets"]
    configs:
      - {source: inline, target: /etc/app.conf, mode: 0600}
      - {source: inline, target: /etc/new directory/größe.conf, uid: "65534", gid: "65534"}
      - {source: of-file, target: /etc/file.conf}
    secrets: [{source: key, mode: 0400}, {source: key, target: plain}]
  web:
    <<: *script
    command: sh /services.sh web
    depends_on: {probe: {condition: service_completed_successfully}}
    healthcheck: {test: "sh /services.sh web_check", interval: 500ms, timeout: 60s, retries: 100}
    expose: [80]
    stop_signal: SIGUSR1
    stop_grace_period: 1s
  worker:
    <<: *script
    command: sh /services.sh worker
    depends_on: [web]
    restart: always
  watcher:
    <<: *script
    command: sh /services.sh watcher
    depends_on: [web]
  apart:
    <<: *script
    command: sh /services.sh apart
    depends_on: [gate]
    networks: [other]
networks: {other: {}}
volumes: {order: {}}
configs:
  inline: {content: "price $$5 €\n"}
  of-file: {file: probe.env}
secrets:
  key: {environment: SIGNING}
