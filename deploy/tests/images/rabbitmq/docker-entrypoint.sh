#!/usr/bin/env bash
# Behaves like the entrypoint of the official image: RabbitMQ's programs run as the user rabbitmq, and other commands run unchanged.
# RabbitMQ itself reads RABBITMQ_DEFAULT_USER, RABBITMQ_DEFAULT_PASS and RABBITMQ_NODENAME, whose default is rabbit@<host name>.
set -euo pipefail

for name in RABBITMQ_DEFAULT_USER_FILE RABBITMQ_DEFAULT_PASS_FILE RABBITMQ_VM_MEMORY_HIGH_WATERMARK; do
    [ -z "${!name:-}" ] || { echo "The official image refuses $name. Use a configuration file." >&2; exit 1; }
done

if [ "$(id -u)" -eq 0 ]; then
    case ${1:-} in
        rabbitmq-server) find /var/lib/rabbitmq ! -user rabbitmq -exec chown rabbitmq {} + ;&
        rabbitmq*) exec gosu rabbitmq "$@" ;;
    esac
fi
exec "$@"
