# shellcheck shell=bash
# The functions for an installation without operators, whose secrets deploy/make-secrets generates. They need those of cluster.sh.

secret_files=../secrets/standalone

# Arguments: rendered manifests.
is_standalone() { grep -q '^    productplatform/standalone: "true"' <<<"$1"; }

runs_standalone() {
    local label
    label=$(kubectl get namespace productplatform --ignore-not-found --output 'jsonpath={.metadata.labels.productplatform/standalone}') || exit 1
    [ -n "$label" ]
}

# Creates the Secrets that the cluster lacks. Existing ones stay, because the servers have their passwords.
create_secrets() {
    local name missing=() keys key options
    for name in mysql messaging-definitions main admin; do exists "secret/$name" || missing+=("$name"); done
    [ ${#missing[@]} -gt 0 ] || return 0
    if [ ! -s "$secret_files/maindb" ] && { [ ${#missing[@]} -lt 4 ] || exists pvc/data-mysql-0; }; then
        fail "The cluster lacks the Secrets ${missing[*]}, and new passwords wouldn't fit its data. Copy deploy/secrets/standalone from the machine that has installed it."
    fi
    INSTALLATION=standalone ../make-secrets >/dev/null
    for name in "${missing[@]}"; do
        case $name in
            mysql) keys=(root-password=mysql-root-password accounts.sql=mysql-accounts.sql) ;;
            messaging-definitions) keys=(definitions.json=messaging-definitions.json) ;;
            *)
                keys=("ConnectionStrings__${name}db=${name}db" "ConnectionStrings__messaging=$name-messaging" Internal__Secret=internal-secret keys.pem=keys.pem)
                [ ! -e "$secret_files/ca.pem" ] || keys+=(ca.pem=ca.pem)
                ;;
        esac
        options=()
        for key in "${keys[@]}"; do
            [ -s "$secret_files/${key#*=}" ] || fail "deploy/secrets/standalone/${key#*=} is empty. Fill or delete it."
            options+=("--from-file=${key%%=*}=$secret_files/${key#*=}")
        done
        kube create secret generic "$name" "${options[@]}"
    done
}

# Fills an empty keys.pem in the Secrets. No data depends on it, because the services don't start with it.
repair_certificate() {
    local name stored
    for name in main admin; do
        stored=$(kube get "secret/$name" --output 'jsonpath={.data}')
        [[ $stored == *'"keys.pem":""'* || $stored == *'"keys.pem":null'* ]] || continue
        if [ ! -s "$secret_files/keys.pem" ]; then
            # Keep only the certificate, because new passwords wouldn't fit the cluster.
            INSTALLATION=standalone/new ../make-secrets >/dev/null
            mv "$secret_files/new/keys.pem" "$secret_files/keys.pem"
            rm -r "$secret_files/new"
        fi
        stored=$(openssl base64 -A <"$secret_files/keys.pem")
        kube patch "secret/$name" --type merge --patch-file /dev/stdin <<<"{\"data\": {\"keys.pem\": \"$stored\"}}"
    done
}

# Starts MySQL and RabbitMQ, unless the overlay uses external ones. Arguments: the rendered manifests of the migrations.
start_servers() {
    local server servers
    kubectl apply --selector productplatform/standalone -f - <<<"$1"
    create_secrets
    repair_certificate
    kubectl apply --selector 'app.kubernetes.io/component!=migration' -f - <<<"$1"
    servers=$(kube get statefulsets --output name)
    for server in $servers; do
        kube rollout status "$server" --timeout="${ROLLOUT_TIMEOUT:-10m}" || fail_with_pods "$server isn't ready."
    done
}
