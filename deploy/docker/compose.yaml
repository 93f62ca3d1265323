# Three voters on one machine. See docs/deploy/docker.md, which also creates the .env file next to this one.
name: shop

x-member: &member
  build: # No image name, because all three services would build an image of that name concurrently.
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  init: true # .NET does not reap orphaned processes when it runs as PID 1.
  restart: unless-stopped
  stop_grace_period: 40s # The default of 10 s could interrupt a handover.
  networks: [members]

x-environment: &environment
  Failover__ClusterId: failover # Change this before the first start: data directories and certificates are bound to it.
  Failover__Members__n1: n1:7101
  Failover__Members__n2: n2:7101
  Failover__Members__n3: n3:7101
  Failover__TrustNetwork: "true" # Port 7101 is not published, and only these containers are on the network.
  AuditTrail__File: /data/audit.jsonl # The application passes this to AddAuditFile.
  # The CLI's token. It is required, because "up" with another value would recreate all members at once.
  Operators__admin: ${FAILOVER_TOKEN:?put FAILOVER_TOKEN in the .env file next to compose.yaml, as docs/deploy/docker.md shows}

services:
  n1:
    <<: *member
    environment: { <<: *environment, Failover__Member: n1, Failover__AdvertisedAddress: "http://127.0.0.1:5101" }
    volumes: ["n1:/data"]
    ports: ["127.0.0.1:5101:8080"]
  n2:
    <<: *member
    environment: { <<: *environment, Failover__Member: n2, Failover__AdvertisedAddress: "http://127.0.0.1:5102" }
    volumes: ["n2:/data"]
    ports: ["127.0.0.1:5102:8080"]
  n3:
    <<: *member
    environment: { <<: *environment, Failover__Member: n3, Failover__AdvertisedAddress: "http://127.0.0.1:5103" }
    volumes: ["n3:/data"]
    ports: ["127.0.0.1:5103:8080"]

networks:
  members:

volumes:
  n1:
  n2:
  n3:
