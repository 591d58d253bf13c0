spring.application.name: portal
clusterboot:
  websocket:
    destinations: [ "/topic/**", "/user/**" ]
    close-on-logout: true
