# shellcheck shell=bash
# Functions for a temporary container engine that has substitutes for the images of MySQL and RabbitMQ and uses no public registry.
# A script sources this file in the repository's root and defines engine_unavailable, which gets a reason and must exit.
# Requires Linux, apt-get of Debian, root and 4 GB in TMPDIR.
engine='' registries=()

# Starts the engine, which is deleted with its containers and volumes when the script exits. Sets DOCKER_HOST, the temporary folder $work, and
# $inside, a command that runs its arguments in the engine's network namespace. Published ports are only there, and it has no other network.
start_engine() {
    [ "$(uname -s)" = Linux ] || engine_unavailable "a temporary container engine requires Linux."
    [ "$(id -u)" -eq 0 ] || engine_unavailable "a temporary container engine requires root."
    grep -qw overlay /proc/filesystems || modprobe -q overlay 2>/dev/null || engine_unavailable "the kernel doesn't support the overlay file system."
    [ -e /sys/fs/cgroup/cgroup.controllers ] || grep -qw memory /proc/self/cgroup || engine_unavailable "this machine has no control groups."
    eng/install-servers containers >&2 || engine_unavailable "the container engine or the registry cannot be installed here."

    work=$(mktemp -d)
    trap stop_engine EXIT
    echo "Starting a container engine" >&2
    export DOCKER_HOST=unix://$work/engine.sock DOCKER_CONFIG=$work/config
    # In a network namespace, the engine's networks, ports and firewall rules don't affect this machine and disappear with the engine.
    # In its own session, it doesn't get Ctrl-C, so the interrupted program can still stop its containers.
    setsid unshare --net sh -c 'ip link set lo up && exec dockerd "$@"' dockerd --host "$DOCKER_HOST" --data-root "$work/data" \
        --exec-root "$work/exec" --pidfile "$work/engine.pid" >"$work/engine.log" 2>&1 &
    engine=$!
    inside=(nsenter --target "$engine" --net)
    until docker version >/dev/null 2>&1; do
        if ! kill -0 "$engine" 2>/dev/null; then
            tail -n 3 "$work/engine.log" >&2
            engine=''
            engine_unavailable "dockerd doesn't start on this machine."
        fi
        sleep 0.2
    done
    eng/compose-plugin "$work" || engine_unavailable "Docker Compose 2 is not available for this machine."

    local name
    for name in mysql rabbitmq; do
        deploy/tests/images/archive "$name" >/dev/null || engine_unavailable "Debian's packages cannot be downloaded."
    done
    deploy/tests/images/import-servers
}

# Starts a registry with a substitute for the ASP.NET Core image. Sets REGISTRY and BASE_IMAGE for deploy/images/build.
start_registry() {
    local archive port=$((30000 + RANDOM % 2000))
    while (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do port=$((port + 1)); done
    export REGISTRY=localhost:$port BASE_IMAGE=localhost:$port/aspnet:local
    cat >"$work/registry.yml" <<YAML
version: 0.1
storage: { filesystem: { rootdirectory: $work/registry } }
http: { addr: "127.0.0.1:$port" }
YAML
    # Two registries share a storage folder: the SDK pushes to the one on this machine, and the engine pulls from the one in the network namespace.
    docker-registry serve "$work/registry.yml" >"$work/registry.log" 2>&1 &
    registries+=($!)
    "${inside[@]}" docker-registry serve "$work/registry.yml" >>"$work/registry.log" 2>&1 &
    registries+=($!)

    archive=$(deploy/tests/images/archive base) || engine_unavailable "Debian's packages cannot be downloaded."
    docker import --change 'ENV ASPNETCORE_HTTP_PORTS=8080' "$archive" "$BASE_IMAGE" >/dev/null
    docker push --quiet "$BASE_IMAGE" >/dev/null
}

platform_images=(localhost/productplatform/{admin,main}-{api,worker})

# Arguments: the path of an archive, followed by its images. The move makes sure that an interrupted run leaves no archive.
save_images() {
    docker save --output "$1.unfinished" "${@:2}"
    mv "$1.unfinished" "$1"
}

# Builds the images of the services with the script of their source. Arguments: the folder of the source, the version, and the path of the archive.
build_images() {
    REGISTRY='' VERSION=$2 STAND_INS=allow SOURCE_URL=https://example.com/productplatform "$1/deploy/images/build"
    cp "$1"/artifacts/images/*.cdx.json "$(dirname "$3")"
    save_images "$3" "${platform_images[@]/%/:$2}"
}

# Prints a name that changes with the content of the base image.
describe_base_image() {
    local archive
    archive=$(deploy/tests/images/archive base) || engine_unavailable "Debian's packages cannot be downloaded."
    basename "$archive" .tar
}

describe_uncommitted_changes() {
    git diff --binary HEAD -- . ':!eng/passed-scenarios.txt'
    git ls-files -z --others --exclude-standard | xargs -0 -r sha256sum --
}

# Deletes current.tar in the folder $1, unless it was built from this commit, with the same uncommitted changes and the same base image.
discard_outdated_images() {
    local inputs
    inputs=$(git rev-parse HEAD && describe_uncommitted_changes | git hash-object --stdin && describe_base_image)
    [ "$(cat "$1/current.inputs" 2>/dev/null)" = "$inputs" ] || rm -f "$1/current.tar"
    echo "$inputs" >"$1/current.inputs"
}

stop_engine() {
    if [ -n "$engine" ]; then
        docker ps --all --quiet | xargs -r docker rm --force --volumes >/dev/null 2>&1 || true
        kill "$engine" 2>/dev/null || true
        wait "$engine" 2>/dev/null || true
    fi
    [ ${#registries[@]} -eq 0 ] || kill "${registries[@]}" 2>/dev/null || true
    # Unmount the network namespaces of containers without a network.
    umount "$work"/exec/netns/* 2>/dev/null || true
    rm -rf "$work"
}
