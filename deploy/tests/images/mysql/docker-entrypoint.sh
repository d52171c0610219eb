#!/usr/bin/env bash
# Behaves like the entrypoint of the official image for MYSQL_ROOT_PASSWORD, MYSQL_DATABASE, their _FILE forms and the .sql files in
# /docker-entrypoint-initdb.d. All of them apply only to an empty data directory. As there, an interrupted initialization isn't repeated.
set -euo pipefail
shopt -s nullglob
data=/var/lib/mysql

fail() { echo "[ERROR] [Entrypoint]: $*" >&2; exit 1; }

# Prints the value of a variable, or the content of the file that its _FILE form names.
setting() {
    local file=$1_FILE
    [ -z "${!1:-}" ] || [ -z "${!file:-}" ] || fail "Set either $1 or $file."
    if [ -n "${!file:-}" ]; then cat "${!file}"; else echo "${!1:-}"; fi
}

# Runs a client program as root, through the socket.
as_root() { "$1" --defaults-extra-file=<(printf '[client]\npassword="%s"\n' "$password") --user=root "${@:2}"; }

initialize() {
    local file
    [ -n "$password" ] || fail "The data directory is empty, and MYSQL_ROOT_PASSWORD is not set."
    "$@" --initialize-insecure
    echo "[Note] [Entrypoint]: Starting a temporary server that only listens on its socket."
    "$@" --daemonize --skip-networking
    [ -n "${MYSQL_INITDB_SKIP_TZINFO:-}" ] || mysql_tzinfo_to_sql /usr/share/zoneinfo 2>/dev/null | mysql --user=root mysql
    # The official image doesn't escape the password either.
    mysql --user=root <<SQL
SET sql_log_bin = 0;
ALTER USER root@localhost IDENTIFIED BY '$password';
CREATE USER root@'%' IDENTIFIED BY '$password';
GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
SQL
    [ -z "$database" ] || as_root mysql --execute "CREATE DATABASE IF NOT EXISTS \`$database\`"
    for file in /docker-entrypoint-initdb.d/*.sql; do as_root mysql ${database:+"$database"} <"$file"; done
    as_root mysqladmin shutdown
    echo "[Note] [Entrypoint]: The data directory is initialized."
}

[[ ${1:-} != -* ]] || set -- mysqld "$@"
if [ "${1:-}" != mysqld ] || [[ " $* " =~ \ (--help|--version|-V)\  ]]; then
    exec "$@"
fi

password=$(setting MYSQL_ROOT_PASSWORD)
database=$(setting MYSQL_DATABASE)
if [ "$(id -u)" -eq 0 ]; then
    find "$data" ! -user mysql -exec chown --no-dereference mysql {} +
    # Root has read the files, which the server's account may not be allowed to read.
    unset MYSQL_ROOT_PASSWORD_FILE MYSQL_DATABASE_FILE
    MYSQL_ROOT_PASSWORD=$password MYSQL_DATABASE=$database exec gosu mysql "$0" "$@"
fi
[ -d "$data/mysql" ] || initialize "$@"
exec "$@"
