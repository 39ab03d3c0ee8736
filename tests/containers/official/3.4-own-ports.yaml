# Server lines without a client port, ZOO_PORT, and directories that belong to root.
x-server: &server
  image: zookeeper:3.4
  healthcheck:
    test: echo stat | nc localhost $$ZOO_PORT | grep Mode

services:
  zoo1:
    <<: *server
    hostname: zoo1
    ports: ["127.0.0.1:2181:2181"]
    volumes: ["./zoo1/conf:/conf", "./zoo1/data:/data", "./zoo1/datalog:/datalog"]
    environment:
      ZOO_MY_ID: 1
      ZOO_PORT: 2181
      ZOO_SERVERS: server.1=0.0.0.0:2888:3888 server.2=zoo2:2888:3888 server.3=zoo3:2888:3888
  zoo2:
    <<: *server
    hostname: zoo2
    ports: ["127.0.0.1:2182:2182"]
    volumes: ["./zoo2/conf:/conf", "./zoo2/data:/data", "./zoo2/datalog:/datalog"]
    environment:
      ZOO_MY_ID: 2
      ZOO_PORT: 2182
      ZOO_SERVERS: server.1=zoo1:2888:3888 server.2=0.0.0.0:2888:3888 server.3=zoo3:2888:3888
  zoo3:
    <<: *server
    hostname: zoo3
    ports: ["127.0.0.1:2183:2183"]
    volumes: ["./zoo3/conf:/conf", "./zoo3/data:/data", "./zoo3/datalog:/datalog"]
    environment:
      ZOO_MY_ID: 3
      ZOO_PORT: 2183
      ZOO_SERVERS: server.1=zoo1:2888:3888 server.2=zoo2:2888:3888 server.3=0.0.0.0:2888:3888
