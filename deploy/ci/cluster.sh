# shellcheck shell=bash
# The functions that the scripts for Kubernetes share.
# shellcheck source=deploy/ci/standalone.sh
. ./standalone.sh
listed=$(../list-services)
own_services=$(../list-services own)
# shellcheck disable=SC2034,SC2206
processes=($listed)

# A service of your own is missing in the releases before its first deployment.
is_own() { grep -qxF "$1" <<<"$own_services"; }

fail() { echo "$*" >&2; exit 1; }
kube() { kubectl --namespace productplatform "$@"; }
run_command() { kube exec deployment/admin-worker -- dotnet /app/Admin.Worker.dll "$@"; }

# Arguments: kind/name. An unreachable cluster ends the script, because it must not look like an empty one.
exists() {
    local found
    found=$(kube get "$1" --ignore-not-found --output name) || exit 1
    [ -n "$found" ]
}

has_api() {
    local versions
    versions=$(kubectl api-versions) || exit 1
    grep -q "^$1/" <<<"$versions"
}

# Prints the manifests for this cluster. Arguments: the overlay.
render() {
    local components=${COMPONENTS:-}
    ! exists secret/registry-login || components="$components registry-login"
    COMPONENTS=$components ./render "$1"
}

# Arguments: the message.
fail_with_pods() {
    kube get pods >&2 || true
    kube get events --field-selector type=Warning --sort-by lastTimestamp --no-headers | tail -n 5 >&2 || true
    fail "$1 'kubectl describe pod' and 'kubectl logs' tell more."
}

# Arguments: the process.
wait_for_rollout() {
    kube rollout status "deployment/$1" --timeout="${ROLLOUT_TIMEOUT:-10m}" || fail_with_pods "The new Pods of $1 aren't ready."
}

# Notes the progress of a deployment or rollback, so that the next deployment knows whether a whole release runs. Arguments: annotations.
#   unfinished   the new Pods may never become ready
#   mixed        only some Deployments have been changed
note_progress() {
    if exists configmap/rollback; then kube annotate --overwrite configmap/rollback "$@" >/dev/null; fi
}

# Changes one Deployment at a time, because many starting Pods would take the processors from those that serve requests.
# Arguments: a function that changes the Deployment of a process, followed by the processes.
roll_in_turn() {
    local change=$1
    shift
    while [ $# -gt 0 ]; do
        "$change" "$1"
        [ $# -gt 1 ] || note_progress mixed-
        wait_for_rollout "$1"
        shift
    done
}

# All overlays use the same namespace, so one would replace the other. Arguments: the overlay.
check_environment() {
    local manifests wanted settings running
    [ -z "${REPLACE_ENVIRONMENT:-}" ] && exists deployment/admin-api || return 0
    manifests=$(./render "$1")
    wanted=$(sed -n 's/^  ASPNETCORE_ENVIRONMENT: //p' <<<"$manifests")
    ! is_standalone "$manifests" || wanted=Standalone
    settings=$(kube get deployment/admin-api --output 'jsonpath={..envFrom[*].configMapRef.name}' | grep -o 'platform[^ ]*')
    running=$(kube get "configmap/$settings" --ignore-not-found --output 'jsonpath={.data.ASPNETCORE_ENVIRONMENT}')
    ! runs_standalone || running=Standalone
    [ "${running:-$wanted}" = "$wanted" ] ||
        fail "This cluster runs $running, and $1 needs a cluster of its own. Check KUBECONFIG. To replace $running, set REPLACE_ENVIRONMENT=1."
}

# A Secret keeps its values until the operator has read the changed ExternalSecret. They may belong to another environment.
wait_for_secrets() {
    local deadline=$((SECONDS + ${SECRETS_TIMEOUT:-120})) outdated
    has_api external-secrets.io || return 0
    while true; do
        # The operator reports "<generation>-<hash>" after it has written the Secret.
        outdated=$(kube get externalsecrets --output 'jsonpath={range .items[*]}{.metadata.name} {.metadata.generation} {.status.syncedResourceVersion}{"\n"}{end}' |
            awk '$3 != "" && index($3, $2 "-") != 1 { printf " %s", $1 }')
        [ -n "$outdated" ] || return 0
        [ "$SECONDS" -lt "$deadline" ] ||
            fail "These secrets have outdated values:$outdated. Create the AWS secrets that 'kubectl describe externalsecrets --namespace productplatform' names."
        sleep 2
    done
}
