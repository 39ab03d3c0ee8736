# Three servers, for clients on ports 2181 to 2183 of this machine, and the lab on
# http://127.0.0.1:8080/.
name: zablab

x-image: &image
  build:
    context: ../../..
    dockerfile: native/packaging/container/Containerfile
  restart: unless-stopped

x-server: &server
  <<: *image
  healthcheck:
    test: [CMD, zkServer.sh, status]
    interval: 10s

x-ensemble: &ensemble
  ZOO_SERVERS: >-
    server.1=zoo1:2888:3888;2181
    server.2=zoo2:2888:3888;2181
    server.3=zoo3:2888:3888;2181

services:
  lab:
    <<: *image
    command: [zablab-lab]
    ports: ["127.0.0.1:8080:8080"]
  zoo1:
    <<: *server
    hostname: zoo1
    ports: ["127.0.0.1:2181:2181"]
    volumes: ["data1:/data", "datalog1:/datalog"]
    environment:
      <<: *ensemble
      ZOO_MY_ID: 1
  zoo2:
    <<: *server
    hostname: zoo2
    ports: ["127.0.0.1:2182:2181"]
    volumes: ["data2:/data", "datalog2:/datalog"]
    environment:
      <<: *ensemble
      ZOO_MY_ID: 2
  zoo3:
    <<: *server
    hostname: zoo3
    ports: ["127.0.0.1:2183:2181"]
    volumes: ["data3:/data", "datalog3:/datalog"]
    environment:
      <<: *ensemble
      ZOO_MY_ID: 3

volumes:
  data1:
  datalog1:
  data2:
  datalog2:
  data3:
  datalog3:
