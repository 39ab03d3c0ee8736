# Files that are mounted read-only replace the variables.
services:
  zoo:
    image: zookeeper:3.8
    read_only: true
    ports: ["127.0.0.1:2181:2190"]
    volumes: ["./zoo.cfg:/conf/zoo.cfg:ro", "./myid:/data/myid:ro"]
    environment:
      ZOO_SERVERS: server.1=unused:2888:3888;2181
    healthcheck:
      test: [CMD, /apache-zookeeper-3.8.4-bin/bin/zkServer.sh, status]
