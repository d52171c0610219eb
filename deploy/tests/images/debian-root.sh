# shellcheck shell=bash
# Functions that fill a root file system from Debian's unstable suite, which has the server versions nearest to those of the official images.
# The scripts that source this file get the empty folder $root.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
packages=$work/cache/archives

# Downloads packages with their dependencies. This doesn't use or change the package lists of this machine.
download() {
    local mirror
    mirror=$("$(dirname "${BASH_SOURCE[0]}")/../../../eng/debian-mirror")
    mkdir -p "$work/lists/partial" "$packages/partial"
    : >"$work/status"
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] $mirror sid main" >"$work/sources.list"
    local apt=(apt-get -q -y -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$work/lists"
        -o Dir::State::status="$work/status" -o Dir::Cache="$work/cache" -o APT::Sandbox::User=root -o Acquire::Retries=3)
    "${apt[@]}" update >&2
    "${apt[@]}" install --download-only --no-install-recommends "$@" >&2
}

# Unpacks the downloaded packages. Only those in the arguments keep their programs, so that a dependency adds none.
unpack() {
    local folder file name excluded
    mkdir -p "$root"/{etc,root,run,tmp,var,usr/{bin,lib,lib64,sbin,local/bin}}
    chmod 755 "$root"
    for folder in bin lib lib64 sbin; do ln -s "usr/$folder" "$root/$folder"; done
    ln -s ../run "$root/var/run"
    for file in "$packages"/*.deb; do
        name=$(dpkg-deb --field "$file" Package)
        excluded=(--exclude './usr/share/doc' --exclude './usr/share/man' --exclude './usr/share/locale')
        [[ " $* " == *" $name "* ]] || excluded+=(--exclude './usr/bin/*' --exclude './usr/sbin/*')
        dpkg-deb --fsys-tarfile "$file" | tar -x -C "$root" --keep-directory-symlink "${excluded[@]}"
    done
    chmod 1777 "$root/tmp"
    printf 'passwd: files\ngroup: files\nhosts: files dns\n' >"$root/etc/nsswitch.conf"
}

# Unpacks single programs. Arguments: the package, followed by their paths without the first slash.
unpack_programs() {
    local paths=("${@:2}")
    dpkg-deb --fsys-tarfile "$packages/$1"_*.deb | tar -x -C "$root" "${paths[@]/#/./}"
}

# Creates root and the server's account, which has the ID 999 in both official images. Arguments: its name and its home folder.
add_accounts() {
    printf 'root:x:0:0:root:/root:/bin/bash\n%s:x:999:999::%s:/bin/sh\n' "$1" "$2" >"$root/etc/passwd"
    printf 'root:x:0:\n%s:x:999:\n' "$1" >"$root/etc/group"
}

write_archive() { tar -c -C "$root" --numeric-owner .; }
