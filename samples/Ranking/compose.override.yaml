# Adds the service ranking to deploy/compose.yaml. Copy this file to deploy, or merge it into the one there. See docs/deploy/services.md.
x-ranking: &ranking
  image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}ranking:${VERSION:-latest}
  networks: [platform]
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 30s
  environment:
    HTTP_PORTS: "8080"
    Management__Port: "9090"
    Monitoring__Environment: ${MONITORING_ENVIRONMENT:-production}
    # The connection strings are files, so don't read AWS Secrets Manager.
    SECRET_NAME: ""
    # broker.json defines the policy.
    Messaging__DeliveryLimitPolicy: "true"
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}
    services__admin-api__http__0: http://admin-api:8080

services:
  ranking-migrate:
    <<: *ranking
    restart: on-failure:2
    command: [migrate]
    secrets: [&database { source: rankingdb, target: ConnectionStrings__rankingdb }]
    depends_on:
      mysql: { condition: service_healthy }

  ranking:
    <<: *ranking
    restart: unless-stopped
    networks: [platform, public]
    ports: ["${LISTEN:-127.0.0.1}:${RANKING_PORT:-5010}:8080"]
    secrets:
      - *database
      - { source: ranking-messaging, target: ConnectionStrings__messaging }
      - { source: ranking-token, target: Catalogue__Token }
    healthcheck: { test: [CMD, dotnet, /app/Ranking.dll, probe], interval: 10s, timeout: 10s, start_period: 60s }
    # The migrations of the platform refuse to run while a restore is unfinished.
    depends_on:
      admin-migrate: { condition: service_completed_successfully }
      main-migrate: { condition: service_completed_successfully }
      ranking-migrate: { condition: service_completed_successfully }
      messaging: { condition: service_healthy }

  # A new server creates the database and its account. For an existing one, the manual has a command.
  mysql:
    secrets: [{ source: ranking-accounts.sql, target: /docker-entrypoint-initdb.d/ranking.sql }]

  messaging:
    secrets: [{ source: ranking-definitions.json, target: /etc/rabbitmq/definitions/ranking.json }]

  # A backup has the database, and a restore empties the queues.
  backup:
    secrets:
      - *database
      - { source: ranking-messaging, target: ConnectionStrings__ranking-messaging }

secrets:
  rankingdb: { file: secrets/rankingdb }
  ranking-accounts.sql: { file: secrets/ranking-accounts.sql }
  ranking-messaging: { file: secrets/ranking-messaging }
  ranking-definitions.json: { file: secrets/ranking-definitions.json }
  ranking-token: { file: secrets/ranking-token }
