# A ZOO_PORT that is left over from 3.4, options of the JVM, and Prometheus.
x-server: &server
  image: zookeeper:3.9
  healthcheck:
    test: wget -qO- localhost:7000/metrics | grep znode_count && ./bin/zkCli.sh ls /

x-environment: &environment
  ZOO_PORT: 2190
  ZOO_STANDALONE_ENABLED: false
  ZOO_LOG4J_PROP: INFO,ROLLINGFILE
  JVMFLAGS: -Xmx512m -Djute.maxbuffer=2097152
  ZOO_CFG_EXTRA: >-
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.httpPort=7000
  ZOO_SERVERS: >-
    server.1=zoo1:2888:3888;2181
    server.2=zoo2:2888:3888:participant;2181
    server.3=zoo3:2888:3888;0.0.0.0:2181

services:
  zoo1:
    <<: *server
    ports: ["127.0.0.1:2181:2181"]
    volumes: ["./zoo1/data:/data", "./zoo1/datalog:/datalog"]
    environment:
      <<: *environment
      ZOO_MY_ID: 1
  zoo2:
    <<: *server
    ports: ["127.0.0.1:2182:2181"]
    volumes: ["./zoo2/data:/data", "./zoo2/datalog:/datalog"]
    environment:
      <<: *environment
      ZOO_MY_ID: 2
  zoo3:
    <<: *server
    ports: ["127.0.0.1:2183:2181"]
    volumes: ["./zoo3/data:/data", "./zoo3/datalog:/datalog"]
    environment:
      <<: *environment
      ZOO_MY_ID: 3
