# Runs the whole platform on one machine. Run deploy/make-secrets once, then 'docker compose up' in this folder. See docs/deploy/compose.md.
# deploy/images/build builds the images. To use published images, set REGISTRY and VERSION. --profile observability adds Prometheus, Alertmanager and Grafana.
name: productplatform

# The version is a long-term release, because the data can't go back to an older one.
x-mysql: &mysql docker.io/library/mysql:9.7

x-service: &service
  restart: unless-stopped
  networks: [platform]
  read_only: true
  # For uploads that are too large for memory.
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A process stops within 20 seconds.
  stop_grace_period: 30s

x-environment: &environment
  HTTP_PORTS: "8080"
  # Metrics are on a port that is not published.
  Management__Port: "9090"
  Monitoring__Environment: ${MONITORING_ENVIRONMENT:-production}
  # The connection strings are files, so don't read AWS Secrets Manager.
  SECRET_NAME: ""
  # messaging/policies.json defines the policy.
  Messaging__DeliveryLimitPolicy: "true"
  DataProtection__CertificateFile: /run/secrets/keys.pem
  Pictures__Folder: /pictures
  OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}

x-healthcheck: &healthcheck
  interval: 10s
  timeout: 10s
  retries: 3
  start_period: 60s

# Each service waits for both migrations, because one refuses to run while a restore is unfinished. Its repetition would discard what the
# other service has saved meanwhile.
x-migrated: &migrated
  admin-migrate: { condition: service_completed_successfully }
  main-migrate: { condition: service_completed_successfully }

services:
  mysql:
    image: *mysql
    # Each of the four processes can open 100 connections.
    command: [--max-connections=500]
    restart: unless-stopped
    networks: [platform]
    volumes: [mysql-data:/var/lib/mysql]
    environment:
      MYSQL_ROOT_PASSWORD_FILE: /run/secrets/mysql-root-password
    secrets:
      - mysql-root-password
      - { source: mysql-accounts.sql, target: /docker-entrypoint-initdb.d/accounts.sql }
    # Use TCP, because the server only listens on its socket during initialization.
    healthcheck: { <<: *healthcheck, test: [CMD, mysqladmin, ping, --host=127.0.0.1, --silent], interval: 3s }
    stop_grace_period: 60s

  messaging:
    image: docker.io/library/rabbitmq:4.3-management
    restart: unless-stopped
    networks: [platform]
    # The data directory contains the host name, so it must not change.
    hostname: messaging
    volumes:
      - messaging-data:/var/lib/rabbitmq
      - ./messaging/rabbitmq.conf:/etc/rabbitmq/conf.d/20-platform.conf:ro
      - ./messaging/policies.json:/etc/rabbitmq/definitions/policies.json:ro
    secrets: [{ source: messaging-definitions.json, target: /etc/rabbitmq/definitions/accounts.json }]
    # As root, an early check would create an Erlang cookie that the server can't read.
    healthcheck: { <<: *healthcheck, test: [CMD, gosu, rabbitmq, rabbitmq-diagnostics, -q, check_port_connectivity], timeout: 20s }
    stop_grace_period: 60s

  # A new volume belongs to root, and the services run as another user.
  pictures-folder:
    image: *mysql
    network_mode: none
    entrypoint: [chown, "10001:10001", /pictures]
    volumes: [pictures:/pictures]

  admin-migrate:
    <<: *service
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}admin-worker:${VERSION:-latest}
    restart: on-failure:2
    command: [migrate]
    environment: *environment
    secrets:
      - keys.pem
      - { source: admindb, target: ConnectionStrings__admindb }
      - { source: admin-password, target: Admin__Password }
    depends_on:
      mysql: { condition: service_healthy }

  main-migrate:
    <<: *service
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}main-worker:${VERSION:-latest}
    restart: on-failure:2
    command: [migrate]
    environment: *environment
    secrets:
      - keys.pem
      - { source: maindb, target: ConnectionStrings__maindb }
    depends_on:
      mysql: { condition: service_healthy }

  admin-api:
    <<: *service
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}admin-api:${VERSION:-latest}
    networks: [platform, public]
    ports: ["${LISTEN:-127.0.0.1}:${ADMIN_API_PORT:-8000}:8080"]
    environment:
      <<: *environment
      Storefront__Address: &shop ${STOREFRONT_ADDRESS:-http://localhost:${MAIN_API_PORT:-5000}}
      services__main-worker__http__0: http://main-worker:8080
    secrets: &admin-secrets
      - keys.pem
      - { source: admindb, target: ConnectionStrings__admindb }
      - { source: admin-messaging, target: ConnectionStrings__messaging }
      - { source: internal-secret, target: Internal__Secret }
    volumes: [pictures:/pictures]
    healthcheck: { <<: *healthcheck, test: [CMD, dotnet, /app/Admin.Api.dll, probe] }
    depends_on:
      pictures-folder: { condition: service_completed_successfully }
      <<: *migrated

  main-worker:
    <<: *service
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}main-worker:${VERSION:-latest}
    environment: *environment
    secrets: &main-secrets
      - keys.pem
      - { source: maindb, target: ConnectionStrings__maindb }
      - { source: main-messaging, target: ConnectionStrings__messaging }
      - { source: internal-secret, target: Internal__Secret }
    healthcheck: { <<: *healthcheck, test: [CMD, dotnet, /app/Main.Worker.dll, probe] }
    depends_on:
      <<: *migrated
      messaging: { condition: service_healthy }

  admin-worker:
    <<: *service
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}admin-worker:${VERSION:-latest}
    networks: [platform, outbound]
    environment:
      <<: *environment
      Storefront__Address: *shop
      services__main-worker__http__0: http://main-worker:8080
    secrets: *admin-secrets
    volumes: [pictures:/pictures]
    healthcheck: { <<: *healthcheck, test: [CMD, dotnet, /app/Admin.Worker.dll, probe] }
    depends_on:
      pictures-folder: { condition: service_completed_successfully }
      <<: *migrated
      messaging: { condition: service_healthy }

  main-api:
    <<: *service
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}main-api:${VERSION:-latest}
    networks: [platform, public]
    ports: ["${LISTEN:-127.0.0.1}:${MAIN_API_PORT:-5000}:8080"]
    environment:
      <<: *environment
      services__admin-api__http__0: http://admin-api:8080
      Storefront__ApiKeys: ${STOREFRONT_API_KEYS:-}
    secrets: *main-secrets
    volumes: [pictures:/pictures:ro]
    healthcheck: { <<: *healthcheck, test: [CMD, dotnet, /app/Main.Api.dll, probe] }
    depends_on:
      pictures-folder: { condition: service_completed_successfully }
      <<: *migrated

  # docker compose run --rm backup create /backups. deploy/restore also uses this service.
  backup:
    profiles: [backup]
    image: ${REGISTRY:-localhost}/${IMAGE_PREFIX-productplatform/}admin-worker:${VERSION:-latest}
    entrypoint: [dotnet, /app/ProductPlatform.BackupTool.dll]
    networks: [platform]
    # The folder of the backups and the pictures belong to different users.
    user: "0:0"
    read_only: true
    tmpfs: [/tmp]
    security_opt: ["no-new-privileges:true"]
    environment:
      <<: *environment
      KEEP_DAYS: ${KEEP_DAYS:-}
      Backup__AdminCommand: docker compose exec admin-worker dotnet /app/Admin.Worker.dll
      Backup__RepairCommand: docker compose run --rm backup repair /backups
    volumes:
      - pictures:/pictures
      - ${BACKUPS:-./backups}:/backups
    secrets:
      - keys.pem
      - { source: maindb, target: ConnectionStrings__maindb }
      - { source: admindb, target: ConnectionStrings__admindb }
      - { source: main-messaging, target: ConnectionStrings__main-messaging }
      - { source: admin-messaging, target: ConnectionStrings__admin-messaging }
    depends_on:
      mysql: { condition: service_healthy }

  prometheus:
    profiles: [observability]
    image: docker.io/prom/prometheus:v3.13.2
    restart: unless-stopped
    networks: [platform]
    volumes:
      - prometheus-data:/prometheus
      - ./observability/prometheus:/etc/prometheus:ro

  # Sends the alerts to ALERTS_URL, the incoming webhook of a chat such as Slack or Mattermost.
  alertmanager:
    profiles: [observability]
    image: docker.io/prom/alertmanager:v0.34.0
    restart: unless-stopped
    networks: [platform, public]
    environment: { ALERTS_URL: "${ALERTS_URL:-}", WATCHDOG_URL: "${WATCHDOG_URL:-}" }
    entrypoint: [sh, /etc/alertmanager/start]
    volumes:
      - alertmanager-data:/alertmanager
      - ./observability/alertmanager:/etc/alertmanager:ro

  grafana:
    profiles: [observability]
    image: docker.io/grafana/grafana:13.3.2
    restart: unless-stopped
    networks: [platform, public]
    ports: ["${LISTEN:-127.0.0.1}:${GRAFANA_PORT:-3000}:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana-password
    secrets: [grafana-password]
    volumes:
      - grafana-data:/var/lib/grafana
      - ./observability/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./observability/grafana/dashboards:/etc/grafana/dashboards:ro

networks:
  # This network has no access to the internet. Only services that are also in 'public' are reachable from outside.
  platform: { internal: true }
  public:
  # Lets Admin.Worker send webhooks. No port is published on it.
  outbound:

volumes:
  mysql-data:
  messaging-data:
  pictures:
  prometheus-data:
  alertmanager-data:
  grafana-data:

secrets:
  mysql-root-password: { file: secrets/mysql-root-password }
  mysql-accounts.sql: { file: secrets/mysql-accounts.sql }
  messaging-definitions.json: { file: secrets/messaging-definitions.json }
  maindb: { file: secrets/maindb }
  admindb: { file: secrets/admindb }
  main-messaging: { file: secrets/main-messaging }
  admin-messaging: { file: secrets/admin-messaging }
  internal-secret: { file: secrets/internal-secret }
  admin-password: { file: secrets/admin-password }
  keys.pem: { file: secrets/keys.pem }
  grafana-password: { file: secrets/grafana-password }
