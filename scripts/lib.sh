# Shared by the scripts of this directory; sourced, never run. It brings a fresh Debian or Ubuntu to the point where the
# project builds: only a Swift toolchain has to be there.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"

say() { printf '%s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

# The Debian packages that each step needs.
build_packages=(libpq-dev libssl-dev libcurl4-openssl-dev libargon2-dev libzxcvbn-dev libnghttp2-dev libsrtp2-dev liblua5.4-dev libjemalloc-dev zlib1g-dev libzstd-dev libbrotli-dev libxml2-dev libarchive-dev pkg-config git ca-certificates)
# No build needs these. libvips is loaded at run time.
run_packages=(postgresql libvips42)
test_packages=(python3 python3-venv iproute2 libnss-wrapper curl libopus0 pgbackrest)
gate_packages=(pebble node-ws)
# What test_real_programs.py runs: Debian's packages, and files of Tests/System/python/requirements.
go_packages=(golang-go golang-github-gorilla-websocket-dev)
real_programs=(red pycord interactions apprise)
# What test_failover.py, test_sick_nodes.py and `scripts/bench database` run.
failover_packages=(patroni python3-etcd etcd-server etcd-client iproute2 nftables openssl)
# The packages needed by the first steps that scripts/run prints.
example_packages=(curl python3-venv)

# The system's own Python, so that another one in PATH cannot hide what fails for everybody else.
python=/usr/bin/python3
command -v apt-get >/dev/null 2>&1 || python=python3
# Otherwise each process of the tests would compile its libraries anew.
unset PYTHONDONTWRITEBYTECODE

. scripts/building.sh

# swift_runtime PROGRAM: the paths of the toolchain's libraries that it loads.
swift_runtime() { ldd "$1" | sed -n 's|.*=> \(.*/swift/linux/.*\) (0x.*|\1|p'; }

has_postgres() {
    command -v initdb >/dev/null 2>&1 || compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null
}

# missing_packages NAME...: prints those that are not installed. Newer releases have added t64 to the names of some libraries.
missing_packages() {
    local there name
    there=$(dpkg-query -W -f='${Package} ${db:Status-Status}\n' "$@" "${@/%/t64}" 2>/dev/null || true)
    ! has_postgres || there+=$'\npostgresql installed'
    for name in "$@"; do grep -qxF -e "$name installed" -e "${name}t64 installed" <<<"$there" || echo "$name"; done
}

has_package() { [ -z "$(missing_packages "$1")" ]; }

as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"; else SUDO_PROMPT="[sudo] To install packages for Flux, enter the password of %p: " sudo "$@"; fi
}

# prepare_apt MISSING...: makes sure of root, and updates the package lists unless this checkout has just done so.
prepare_apt() {
    # Not `sudo -v`, which asks a cloud image's user for a password that does not exist.
    as_root true || die "Packages are missing, and sudo is missing or was refused. Run 'apt-get install $*' as root, then this again."
    [ -z "$(find "$root/.build/apt-updated" -mmin -30 -newer /var/lib/apt/lists 2>/dev/null)" ] || return 0
    as_root apt-get update -qq >&2 || { say "apt-get update failed; going on with the package lists that are here."; return 0; }
    mkdir -p "$root/.build"
    touch "$root/.build/apt-updated"
}

# can_install NAME...: ends with a remedy if some are missing and this user cannot install them. It is quick, so a script that
# installs beside its build calls it first.
can_install() {
    local missing
    if ! command -v apt-get >/dev/null 2>&1; then
        { has_postgres && pkg-config --exists libpq 'openssl >= 3' 'libcurl >= 7.87' libargon2 libnghttp2 libsrtp2 lua5.4 jemalloc libzstd libbrotlidec zlib libxml-2.0 libarchive; } 2>/dev/null ||
            die "Install by hand, this is no Debian or Ubuntu: PostgreSQL, pkg-config, and the headers of libpq, OpenSSL 3, libcurl 7.87 or later with OpenSSL, libargon2, zxcvbn-c, libnghttp2, libsrtp2, Lua 5.4, jemalloc, libzstd, Brotli, zlib, libxml2 and libarchive. Resizing pictures needs libvips, without headers."
        return 0
    fi
    mapfile -t missing < <(missing_packages "$@")
    [ ${#missing[@]} -gt 0 ] || return 0
    prepare_apt "${missing[@]}"
    apt-get install --simulate -qq --no-install-recommends "${missing[@]}" >/dev/null ||
        die "apt-get cannot install ${missing[*]}. Correct what it says above, then run this again."
}

# need_packages NAME...: installs what is missing of them, with as little as possible done to the machine. Callers take turns.
need_packages() {
    local missing lock output
    command -v apt-get >/dev/null 2>&1 || { can_install; return; }
    [ -n "$(missing_packages "$@")" ] || return 0
    exec {lock}</var/lib/dpkg
    flock "$lock"
    mapfile -t missing < <(missing_packages "$@")
    if [ ${#missing[@]} -gt 0 ]; then
        say "Installing: ${missing[*]}"
        prepare_apt "${missing[@]}"
        if [[ " ${missing[*]} " = *" postgresql "* ]]; then
            # The node starts a Postgres of its own; Debian shall not make and start one for the whole machine.
            as_root mkdir -p /etc/postgresql-common/createcluster.d
            as_root tee /etc/postgresql-common/createcluster.d/no-main-cluster.conf <<<'create_main_cluster = false' >/dev/null
        fi
        # A new machine may still be installing its updates, so wait for that.
        output=$(as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq -o DPkg::Lock::Timeout=300 -o DPkg::Use-Pty=0 \
            --no-install-recommends "${missing[@]}" 2>&1 {lock}<&-) ||
            die "$(tail -n 20 <<<"$output")"$'\n'"apt-get could not install ${missing[*]}. Correct what it says above, then run this again."
    fi
    exec {lock}<&-
}

# need_port HOST:PORT REMEDY: ends unless a server could listen there. Every Debian has Perl; elsewhere the server will tell.
need_port() {
    local problem
    problem=$(perl -MIO::Socket::IP -e 'IO::Socket::IP->new(LocalAddr => $ARGV[0], Listen => 1, ReuseAddr => 1) or print $@' -- "$1" 2>/dev/null || true)
    [ -z "$problem" ] || die "Flux cannot listen on $1 ($problem). $2"
}

# get HOST:PORT PATH: status line and body of a plain HTTP GET, without curl.
get() {
    local host=${1%:*} port=${1##*:}
    host=${host#[}; host=${host%]}
    [ "$host" = 0.0.0.0 ] && host=127.0.0.1
    (
        exec 3<>"/dev/tcp/$host/$port" || exit 1
        printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$2" >&3
        cat <&3
    ) 2>/dev/null
}

# is_ready ADMIN: whether the node behind an admin address serves.
is_ready() { get "$1" /readyz | head -n 1 | grep -q ' 200 '; }

# field FILE NAME: a string member of the small JSON object that a running node keeps in its data directory.
field() { sed -n "s/.*\"$2\":\"\([^\"]*\)\".*/\1/p" "$1"; }

# wait_until_ready PID DATA_DIR: returns when the node answers; fails when the process is gone.
wait_until_ready() {
    local admin
    while kill -0 "$1" 2>/dev/null; do
        if [ -s "$2/node.json" ]; then
            admin=$(field "$2/node.json" admin)
            if [ -n "$admin" ] && is_ready "$admin"; then return 0; fi
        fi
        sleep 0.2
    done
    return 1
}

# side_by_side COMMAND WORD...: runs the command once for each word, all at once; fails if one of them does.
side_by_side() {
    local command=$1 word job jobs=() status=0
    shift
    for word in "$@"; do
        "$command" "$word" &
        jobs+=($!)
    done
    for job in "${jobs[@]}"; do wait "$job" || status=1; done
    return "$status"
}

# need_python NAME [REQUIREMENTS] [FOLDER]: makes .build/venv-NAME, or that folder, with these packages, unless it has them. Callers take turns.
need_python() (
    local venv=${3:-.build/venv-$1} requirements=${2:-Tests/System/python/requirements/$1.txt} output pause
    mkdir -p .build
    exec 9>".build/venv-$1.lock"
    flock 9
    if [ "$venv/bin/python" -ef "$(command -v "$python")" ] && cmp -s "$requirements" "$venv/installed.txt"; then return; fi
    need_packages python3-venv
    # One pip serves all environments, because installing it takes longer than most of them.
    flock .build/pip.lock sh -ec '.build/pip/bin/python -c "import pip" 2>/dev/null || "$0" -m venv --clear .build/pip' "$python" &&
        "$python" -m venv --clear --without-pip "$venv" || die "$python could not make $venv. Correct what it says above, then run this again."
    # pip repeats a request that gets no answer, but not a download that breaks off.
    for pause in 5 30 never; do
        output=$(.build/pip/bin/python -m pip --python "$venv/bin/python" install --quiet --disable-pip-version-check --no-compile -r "$requirements" 2>&1) && break
        say "$output"
        [ "$pause" != never ] || die "pip could not install $requirements. Correct this, then run it again: $(tail -n 1 <<<"$output")"
        sleep "$pause"
    done
    cp "$requirements" "$venv/installed.txt"
)
