# shellcheck shell=bash
# An image is named $REGISTRY/$image_prefix<process>:$VERSION. IMAGE_PREFIX can be empty.
image_prefix=${IMAGE_PREFIX-productplatform/}

# Ends the script if the variables don't form a valid name. REGISTRY and VERSION can be missing.
check_image_names() {
    local part='[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*' host='([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:[0-9]+)?'
    local registry="^$host(/$part)*\$" name="^$part(/$part)*\$" tag='^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$' problem
    # In other locales, a range of small letters can include capitals.
    local LC_ALL=C
    if [[ ${REGISTRY:-} == *://* ]]; then
        problem="REGISTRY is '$REGISTRY'. Remove '${REGISTRY%%://*}://'."
    elif [[ -n ${REGISTRY:-} && ! $REGISTRY =~ $registry ]]; then
        problem="REGISTRY is '$REGISTRY'. Use a host and an optional path, such as registry.example/account, without capitals or a slash at the end."
    elif [[ ! ${image_prefix}main-api =~ $name ]]; then
        problem="IMAGE_PREFIX is '$image_prefix'. Use small letters, digits and separators, such as shop/ or shop-."
    elif [[ -n ${VERSION:-} && ! $VERSION =~ $tag ]]; then
        problem="VERSION is '$VERSION'. A tag has only letters, digits, dots, hyphens and underscores, such as 1.4.0."
    else
        return 0
    fi
    echo "$problem" >&2
    exit 1
}
