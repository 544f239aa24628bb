x-server: &server
  image: zookeeper:3.8
  restart: always
x-ensemble: &ensemble
  ZOO_SERVERS: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
services:
  zoo1: {<<: *server, environment: {<<: *ensemble, ZOO_MY_ID: 1}}
  zoo2: {<<: *server, environment: {<<: *ensemble, ZOO_MY_ID: 2}}
  zoo3: {<<: *server, environment: {<<: *ensemble, ZOO_MY_ID: 3}}
