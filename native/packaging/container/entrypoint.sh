#!/bin/sh
# Generates zoo.cfg and myid from the variables of the official ZooKeeper image, unless the files
# exist, and runs the command. Lists are split at spaces; -f keeps a * in them from expanding.
set -euf

zoo_cfg=$ZOO_CONF_DIR/zoo.cfg
myid=$ZOO_DATA_DIR/myid
port=${ZOO_PORT:-2181}
# Kubernetes sets it to a URL if there is a Service named zoo.
case $port in *://*) port=2181 ;; esac

# Returns whether ZOO_SERVERS or ZOO_CFG_EXTRA has a line that matches a regular expression.
has_line() {
    printf '%s\n' ${ZOO_SERVERS:-} ${ZOO_CFG_EXTRA:-} | grep -Eq "$1"
}

# Returns whether the variables give this server a port for clients.
has_client_port() {
    id=${ZOO_MY_ID:-1}
    [ ! -f "$myid" ] || [ ! -r "$myid" ] || id=$(tr -cd 0-9 <"$myid")
    has_line "^(clientPort=|secureClientPort=|server\.$id=.*;)"
}

# The image of ZooKeeper 3.4 adds the client port itself. With later ones, such servers would have
# none, so these variables can only have been written for 3.4.
is_for_3_4() {
    [ -n "${ZOO_SERVERS:-}" ] && ! has_line '^(clientPort=|secureClientPort=|server\..*;)'
}

servers() {
    if [ -n "${ZOO_SERVERS:-}" ]; then
        has_client_port || echo "clientPort=$port"
        printf '%s\n' $ZOO_SERVERS
    elif ! has_line '^(clientPort=|server\.)'; then
        echo "server.${ZOO_MY_ID:-1}=localhost:2888:3888;$port"
    else
        has_client_port || echo "clientPort=$port"
    fi
}

settings() {
    # ZooKeeper 3.4 has no AdminServer, whose port containers on the host's network would share.
    if is_for_3_4; then admin_server=false; else admin_server=true; fi
    printf '%s=%s\n' \
        dataDir "$ZOO_DATA_DIR" \
        dataLogDir "$log_dir" \
        tickTime "${ZOO_TICK_TIME:-2000}" \
        initLimit "${ZOO_INIT_LIMIT:-5}" \
        syncLimit "${ZOO_SYNC_LIMIT:-2}" \
        autopurge.snapRetainCount "${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}" \
        autopurge.purgeInterval "${ZOO_AUTOPURGE_PURGEINTERVAL:-0}" \
        maxClientCnxns "${ZOO_MAX_CLIENT_CNXNS:-60}" \
        standaloneEnabled "${ZOO_STANDALONE_ENABLED:-true}" \
        admin.enableServer "${ZOO_ADMINSERVER_ENABLED:-$admin_server}"
    servers
    for line in \
        ${ZOO_4LW_COMMANDS_WHITELIST:+"4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"} \
        ${ZOO_CFG_EXTRA:-}; do
        printf '%s\n' "$line"
    done
}

# Prints the four-letter words that are allowed unless the configuration has a whitelist. ZooKeeper
# 3.4 allows nearly all, and later versions only srvr. Those that list sessions or paths stay off.
default_words() {
    if is_for_3_4; then
        echo conf,crst,envi,gtmk,isro,mntr,ruok,srst,srvr,stat,stmk,wchs
    elif ! has_line '^server\..*;'; then
        # The version is unknown. These are the words of health checks.
        echo isro,mntr,ruok,srvr,stat
    fi
}

# Writes a file unless it exists, or says what to do. `variable` names its directory.
create() {
    file=$1 variable=$2 text=$3
    directory=$(dirname "$file")
    if [ -d "$file" ]; then
        echo "error: $file is a directory. A container engine creates one if the mounted file" \
            "does not exist: check the path of that file on the host." >&2
        return 1
    fi
    [ ! -f "$file" ] || return 0

    if ! error=$({ mkdir -p "$directory" && printf '%s\n' "$text" >"$file"; } 2>&1); then
        # The next start must not take a part of the file for the whole.
        [ ! -f "$file" ] || rm -f "$file"
        echo "error: cannot write $file as user $(id -u): ${error##*: }. Mount that file, mount" \
            "a directory that this user can write at $directory, or set $variable to one." >&2
        return 1
    fi
    # Reconfiguration replaces zoo.cfg.
    [ "$(id -u)" != 0 ] || chown zookeeper "$directory" "$file" 2>/dev/null || true
}

# Prints the mount point of the file system that has a directory.
mount_of() {
    mkdir -p "$1" 2>/dev/null || true
    findmnt --noheadings --first-only --output TARGET --target "$1" || echo /
}

# Prints the directory for the transaction logs. Many Compose files mount only /data, so a new
# server keeps its logs there unless they have a volume of their own. If the logs of existing data
# are missing, the server refuses to start.
choose_log_dir() {
    beside_data=$ZOO_DATA_DIR/datalog
    if [ -d "$beside_data/version-2" ]; then
        echo "$beside_data"
    elif [ -e "$ZOO_DATA_LOG_DIR/version-2" ] || [ -e "$ZOO_DATA_DIR/version-2" ]; then
        echo "$ZOO_DATA_LOG_DIR"
    else
        case $(mount_of "$ZOO_DATA_LOG_DIR") in
        / | "$(mount_of "$ZOO_DATA_DIR")") echo "$beside_data" ;;
        *) echo "$ZOO_DATA_LOG_DIR" ;;
        esac
    fi
}

# Leads a mounted zoo.cfg that names the usual directory to the chosen one.
link_log_dir() {
    [ "$log_dir" != "$ZOO_DATA_LOG_DIR" ] && [ ! -e "$ZOO_DATA_LOG_DIR/version-2" ] || return 0
    grep -Eqs "^[[:space:]]*dataLogDir[[:space:]=:]+$ZOO_DATA_LOG_DIR/?[[:space:]]*$" "$zoo_cfg" ||
        return 0
    mkdir -p "$log_dir/version-2" "$ZOO_DATA_LOG_DIR"
    ln -s "$log_dir/version-2" "$ZOO_DATA_LOG_DIR/version-2"
}

# The lab is static files, and needs no configuration.
if [ "${1:-}" != zablab-lab ]; then
    log_dir=$(choose_log_dir)
    status=0
    create "$zoo_cfg" ZOO_CONF_DIR "$(settings)" || status=2
    create "$myid" ZOO_DATA_DIR "${ZOO_MY_ID:-1}" || status=3
    if [ $status != 0 ]; then
        [ "$log_dir" != "$ZOO_DATA_LOG_DIR" ] || [ -w "$log_dir" ] ||
            echo "note: $ZOO_DATA_LOG_DIR (ZOO_DATA_LOG_DIR) must be writable too." >&2
        exit $status
    fi

    link_log_dir

    # zoo.cfg and the user's options take precedence over this one.
    words=$(default_words)
    if [ -n "$words" ]; then
        export SERVER_JVMFLAGS="-Dzookeeper.4lw.commands.whitelist=$words ${SERVER_JVMFLAGS:-}"
    fi
fi

# Servers drop root. A newly mounted volume belongs to root, so its owner is changed first.
case "$(id -u) ${1:-}" in
"0 zkServer.sh" | "0 zablab-lab")
    for directory in "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"; do
        # This fails for a file that is mounted read-only. The server reports what it cannot write.
        { mkdir -p "$directory" && chown -R zookeeper "$directory"; } 2>/dev/null || true
    done
    exec setpriv --reuid zookeeper --regid zookeeper --init-groups "$@"
    ;;
esac
exec "$@"
