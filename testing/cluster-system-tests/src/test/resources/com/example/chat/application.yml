spring:
  application:
    name: chat
clusterboot:
  websocket:
    destinations: [ "/topic/**", "/user/**" ]
