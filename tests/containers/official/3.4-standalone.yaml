# No servers, and a health check that needs no whitelist in this version.
services:
  zoo:
    image: zookeeper:3.4
    ports: ["127.0.0.1:2181:2190"]
    environment:
      ZOO_PORT: 2190
    healthcheck:
      test: echo ruok | nc -w 2 localhost 2190 | grep imok
