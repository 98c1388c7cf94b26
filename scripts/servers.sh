# shellcheck shell=bash
# Finds the servers that tests start privately, and installs missing ones on Debian. Sourced by `tidings`.

# Installs packages without starting their services: policy-rc.d forbids it. Keeps an existing policy.
apt_install_without_start() {
    local policy=/usr/sbin/policy-rc.d
    if [ ! -e "$policy" ] && [ ! -L "$policy" ]; then
        # shellcheck disable=SC2064 # expand the name now
        trap "rm -f $policy" EXIT
        trap 'exit 130' INT TERM
        printf '#!/bin/sh\nexit 101\n' >"$policy"
        chmod 755 "$policy"
    fi
    export DEBIAN_FRONTEND=noninteractive
    # Waits for another apt-get, such as automatic updates.
    local apt=(apt-get -o DPkg::Lock::Timeout=120)
    "${apt[@]}" install -y --no-install-recommends "$@" || {
        "${apt[@]}" update
        "${apt[@]}" install -y --no-install-recommends "$@"
    }
}

# Succeeds unless a person at a terminal declines to install these packages.
may_install() {
    local answer=''
    [ -t 0 ] || return 0
    # The person may have sent the output to a file.
    printf '%s' "Install Debian's $* with sudo apt-get? No service is started. [y/N] " >/dev/tty || return
    read -r answer || true
    [[ $answer == [yY]* ]]
}

# Installs Debian's packages. Fails without output if there is no apt-get, or if this user may not use it or declines.
install_packages() {
    local as_root=() output
    command -v apt-get >/dev/null || return
    if [ "$(id -u)" -ne 0 ]; then
        sudo -n true 2>/dev/null || return
        may_install "$@" || return
        as_root=(sudo -n)
    fi
    echo "installing Debian's $* …" >&2
    if ! output=$(${as_root[@]+"${as_root[@]}"} bash -euc \
        "$(declare -f apt_install_without_start); apt_install_without_start $*" 2>&1); then
        printf '%s\n' "$output" | tail -n 20 >&2
        return 1
    fi
}

# Each of the functions provide_* succeeds if its server is installed afterwards.

provide_rabbitmq() {
    if [ -n "${TIDINGS_RABBITMQ_HOME:-}" ]; then
        TIDINGS_RABBITMQ_HOME=$(absolute "$TIDINGS_RABBITMQ_HOME")
        [ -x "$TIDINGS_RABBITMQ_HOME/sbin/rabbitmq-server" ] ||
            fail "TIDINGS_RABBITMQ_HOME=$TIDINGS_RABBITMQ_HOME has no sbin/rabbitmq-server."
        return 0
    fi
    unset TIDINGS_RABBITMQ_HOME
    local server
    for server in /usr/lib/rabbitmq/lib/rabbitmq_server-*/sbin/rabbitmq-server /usr/lib/rabbitmq/bin/rabbitmq-server; do
        if [ -x "$server" ]; then return 0; fi
    done
    install_packages rabbitmq-server
}

require_rabbitmq() {
    provide_rabbitmq || fail "RabbitMQ is not installed. This command needs it for private nodes." \
        "  Debian, Ubuntu: sudo apt-get install rabbitmq-server (you may disable its service)" \
        "  elsewhere:      set TIDINGS_RABBITMQ_HOME to a directory with sbin/rabbitmq-server"
}

# PostgreSQL 18 comes with the build. Debian 12 has 15, the oldest version that Tidings supports.
provide_postgresql_15() {
    [ -x /usr/lib/postgresql/15/bin/postgres ] ||
        { grep -qs '^VERSION_CODENAME=bookworm' /etc/os-release && install_packages postgresql-15; }
}

provide_pgbouncer() { [ -x /usr/sbin/pgbouncer ] || install_packages pgbouncer; }

provide_prometheus() {
    { command -v prometheus && { command -v prometheus-alertmanager || command -v alertmanager; }; } >/dev/null ||
        install_packages prometheus prometheus-alertmanager
}

provide_nginx() { command -v nginx >/dev/null || [ -x /usr/sbin/nginx ] || install_packages nginx; }

# Ubuntu has no package chromium-driver of its own: that name installs a snap.
provide_chromium() {
    { command -v chromium && command -v chromedriver; } >/dev/null ||
        { grep -qs '^ID=debian' /etc/os-release && install_packages chromium chromium-driver; }
}

# Debian's Node.js is too old, so this installs none.
provide_nodejs() {
    local node
    node=$(node_major)
    [ "${node:-0}" -ge 26 ]
}

# Installs a program from conda-forge into .tidings, and puts it on the PATH. Arguments: its name, package and version.
install_from_conda_forge() {
    local prefix=$STATE/$2-$3
    if [ ! -e "$prefix/installed" ]; then
        command -v micromamba >/dev/null || return
        echo "installing $1 $3 from conda-forge …" >&2
        rm -rf "$prefix"
        micromamba create --quiet --yes --no-deps --prefix "$prefix" --override-channels --channel conda-forge \
            "$2=$3" >&2 || return
        : >"$prefix/installed"
    fi
    export PATH=$prefix/bin:$PATH
}

# Debian's Gradle is too old for the Kotlin example, so this takes conda-forge's. It runs on the JDK of the tests.
provide_gradle() {
    gradle --version 2>/dev/null | grep -E '^Gradle (9|[1-9][0-9])\.' >/dev/null ||
        install_from_conda_forge Gradle gradle 9.3.1
}

provide_actionlint() { command -v actionlint >/dev/null || install_from_conda_forge actionlint actionlint 1.7.12; }
