# A cluster in containers: 3 metaservers, 4 dataservers, 2 gateways and a load balancer that serves S3 on port 9000. Where this file is:
#
#     export COFFER_ROOT_ACCESS_KEY=coffer-root COFFER_ROOT_SECRET_KEY=change-me-please
#     docker compose up -d
#
# On one machine it shows how the parts work together; it protects nothing from the loss of that machine.
name: coffer

x-node: &node
  image: coffer:latest
  restart: unless-stopped
  stop_grace_period: 60s
  networks: [coffer]

x-root: &root
  COFFER_ROOT_ACCESS_KEY: ${COFFER_ROOT_ACCESS_KEY:?set COFFER_ROOT_ACCESS_KEY}
  COFFER_ROOT_SECRET_KEY: ${COFFER_ROOT_SECRET_KEY:?set COFFER_ROOT_SECRET_KEY}

x-place: &place
  COFFER_NODE_DIRECTORY: /data/node
  COFFER_NODE_METASERVERS: "metaserver-1:9100,metaserver-2:9100,metaserver-3:9100"
  COFFER_JAVA_OPTS: ${COFFER_JAVA_OPTS-}

x-metaserver: &metaserver
  <<: [*root, *place]
  COFFER_RPC_ADDRESS: 0.0.0.0:9100
  COFFER_RAFT_ADDRESS: 0.0.0.0:9101
  COFFER_ADMIN_ADDRESS: 0.0.0.0:9102

x-dataserver: &dataserver
  <<: *place
  COFFER_DISKS: /data/disk-1
  COFFER_CHUNKS_ADDRESS: 0.0.0.0:9200
  COFFER_ADMIN_ADDRESS: 0.0.0.0:9202

x-gateway: &gateway
  <<: [*root, *place]
  COFFER_S3_ADDRESS: 0.0.0.0:9000
  # The load balancer, whichever address it gets of those that networks of containers have. Nobody else reaches port 9000 of a gateway.
  COFFER_S3_PROXIES: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"
  COFFER_ADMIN_ADDRESS: 0.0.0.0:9001

x-health: &health
  interval: 10s
  timeout: 5s
  retries: 3
  start_period: 120s

x-join: &join
  depends_on:
    invite:
      condition: service_completed_successfully

services:
  metaserver-1:
    <<: *node
    command: [metaserver]
    environment:
      <<: *metaserver
      COFFER_NODE_NAME: metaserver-1
      COFFER_NODE_LOCATION: site/rack/metaserver-1
      COFFER_RPC_ADVERTISE: metaserver-1
      COFFER_RAFT_ADVERTISE: metaserver-1
      COFFER_INITIALIZE: "true"
    volumes:
      - metaserver-1:/data
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9102"]

  # Makes a one-time token for each of the others, once.
  invite:
    image: coffer:latest
    networks: [coffer]
    depends_on: [metaserver-1]
    entrypoint: ["invite", "metaserver-1", "9102"]
    command: [metaserver, metaserver-2, metaserver-3, dataserver, dataserver-1, dataserver-2, dataserver-3, dataserver-4, gateway, gateway-1, gateway-2]
    environment:
      <<: *root
    volumes:
      - tokens:/tokens
    healthcheck:
      disable: true

  metaserver-2:
    <<: [*node, *join]
    command: [metaserver]
    environment:
      <<: *metaserver
      COFFER_NODE_NAME: metaserver-2
      COFFER_NODE_LOCATION: site/rack/metaserver-2
      COFFER_RPC_ADVERTISE: metaserver-2
      COFFER_RAFT_ADVERTISE: metaserver-2
      COFFER_NODE_TOKEN_FILE: /tokens/metaserver-2
    volumes:
      - metaserver-2:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9102"]

  metaserver-3:
    <<: [*node, *join]
    command: [metaserver]
    environment:
      <<: *metaserver
      COFFER_NODE_NAME: metaserver-3
      COFFER_NODE_LOCATION: site/rack/metaserver-3
      COFFER_RPC_ADVERTISE: metaserver-3
      COFFER_RAFT_ADVERTISE: metaserver-3
      COFFER_NODE_TOKEN_FILE: /tokens/metaserver-3
    volumes:
      - metaserver-3:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9102"]

  dataserver-1:
    <<: [*node, *join]
    command: [dataserver]
    environment:
      <<: *dataserver
      COFFER_NODE_NAME: dataserver-1
      COFFER_NODE_LOCATION: site/rack/dataserver-1
      COFFER_CHUNKS_ADVERTISE: dataserver-1
      COFFER_NODE_TOKEN_FILE: /tokens/dataserver-1
    volumes:
      - dataserver-1:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9202"]

  dataserver-2:
    <<: [*node, *join]
    command: [dataserver]
    environment:
      <<: *dataserver
      COFFER_NODE_NAME: dataserver-2
      COFFER_NODE_LOCATION: site/rack/dataserver-2
      COFFER_CHUNKS_ADVERTISE: dataserver-2
      COFFER_NODE_TOKEN_FILE: /tokens/dataserver-2
    volumes:
      - dataserver-2:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9202"]

  dataserver-3:
    <<: [*node, *join]
    command: [dataserver]
    environment:
      <<: *dataserver
      COFFER_NODE_NAME: dataserver-3
      COFFER_NODE_LOCATION: site/rack/dataserver-3
      COFFER_CHUNKS_ADVERTISE: dataserver-3
      COFFER_NODE_TOKEN_FILE: /tokens/dataserver-3
    volumes:
      - dataserver-3:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9202"]

  dataserver-4:
    <<: [*node, *join]
    command: [dataserver]
    environment:
      <<: *dataserver
      COFFER_NODE_NAME: dataserver-4
      COFFER_NODE_LOCATION: site/rack/dataserver-4
      COFFER_CHUNKS_ADVERTISE: dataserver-4
      COFFER_NODE_TOKEN_FILE: /tokens/dataserver-4
    volumes:
      - dataserver-4:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9202"]

  gateway-1:
    <<: [*node, *join]
    command: [gateway]
    environment:
      <<: *gateway
      COFFER_NODE_NAME: gateway-1
      COFFER_NODE_LOCATION: site/rack/gateway-1
      COFFER_ADVERTISE: gateway-1
      COFFER_NODE_TOKEN_FILE: /tokens/gateway-1
    volumes:
      - gateway-1:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9001"]

  gateway-2:
    <<: [*node, *join]
    command: [gateway]
    environment:
      <<: *gateway
      COFFER_NODE_NAME: gateway-2
      COFFER_NODE_LOCATION: site/rack/gateway-2
      COFFER_ADVERTISE: gateway-2
      COFFER_NODE_TOKEN_FILE: /tokens/gateway-2
    volumes:
      - gateway-2:/data
      - tokens:/tokens:ro
    healthcheck:
      <<: *health
      test: ["CMD", "ready", "localhost", "9001"]

  load-balancer:
    image: coffer-load-balancer:latest
    build:
      context: load-balancer
      network: host
    restart: unless-stopped
    stop_grace_period: 60s
    networks: [coffer]
    depends_on: [gateway-1, gateway-2]
    ports:
      - "127.0.0.1:${COFFER_S3_PORT:-9000}:9000"

networks:
  coffer: {}

volumes:
  tokens: {}
  metaserver-1: {}
  metaserver-2: {}
  metaserver-3: {}
  dataserver-1: {}
  dataserver-2: {}
  dataserver-3: {}
  dataserver-4: {}
  gateway-1: {}
  gateway-2: {}
