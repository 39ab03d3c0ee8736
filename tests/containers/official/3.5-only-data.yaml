# The transaction logs are in anonymous volumes, which a recreated container does not get again.
x-server: &server
  image: zookeeper:3.5

services:
  zoo1:
    <<: *server
    ports: ["127.0.0.1:2181:2181"]
    volumes: ["./zoo1:/data"]
    environment:
      ZOO_MY_ID: 1
      ZOO_SERVERS: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
  zoo2:
    <<: *server
    ports: ["127.0.0.1:2182:2181"]
    volumes: ["./zoo2:/data"]
    environment:
      ZOO_MY_ID: 2
      ZOO_SERVERS: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
  zoo3:
    <<: *server
    ports: ["127.0.0.1:2183:2181"]
    volumes: ["./zoo3:/data"]
    environment:
      ZOO_MY_ID: 3
      ZOO_SERVERS: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
