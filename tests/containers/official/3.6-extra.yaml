# The client port is in ZOO_CFG_EXTRA, and the health check asks the AdminServer.
x-server: &server
  image: zookeeper:3.6
  healthcheck:
    test: [CMD, curl, --fail, "http://localhost:8080/commands/ruok"]

services:
  zoo1:
    <<: *server
    ports: ["127.0.0.1:2181:2190"]
    volumes: ["./zoo1/data:/data", "./zoo1/datalog:/datalog"]
    environment:
      - ZOO_MY_ID=1
      - ZOO_CFG_EXTRA=clientPort=2190 quorumListenOnAllIPs=true electionPortBindRetry=0
      - ZOO_SERVERS=server.1=zoo1:2888:3888 server.2=zoo2:2888:3888 server.3=zoo3:2888:3888
  zoo2:
    <<: *server
    ports: ["127.0.0.1:2182:2190"]
    volumes: ["./zoo2/data:/data", "./zoo2/datalog:/datalog"]
    environment:
      - ZOO_MY_ID=2
      - ZOO_CFG_EXTRA=clientPort=2190 quorumListenOnAllIPs=true electionPortBindRetry=0
      - ZOO_SERVERS=server.1=zoo1:2888:3888 server.2=zoo2:2888:3888 server.3=zoo3:2888:3888
  zoo3:
    <<: *server
    ports: ["127.0.0.1:2183:2190"]
    volumes: ["./zoo3/data:/data", "./zoo3/datalog:/datalog"]
    environment:
      - ZOO_MY_ID=3
      - ZOO_CFG_EXTRA=clientPort=2190 quorumListenOnAllIPs=true electionPortBindRetry=0
      - ZOO_SERVERS=server.1=zoo1:2888:3888 server.2=zoo2:2888:3888 server.3=zoo3:2888:3888
