#!/bin/sh
# Generates zoo.cfg and myid from the variables of the official ZooKeeper image, unless the files
# exist, finds the transaction logs, and runs the command.
# Lists are split at spaces; -f keeps a * in them from expanding.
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

refuse() {
    echo "error: $*" >&2
    exit 3
}

# Prints the directory that a key has in zoo.cfg, or will have once that is generated.
configured_dir() {
    if [ -f "$zoo_cfg" ]; then cat "$zoo_cfg"; else settings; fi |
        sed -nE "s/^[[:space:]]*$1[[:space:]=:]+(.*[^[:space:]/]).*/\1/p" | tail -n 1
}

absolute() {
    case $1 in /*) echo "$1" ;; *) echo "$PWD/$1" ;; esac
}

# Prints the mount point of a path or its nearest ancestor, and the directory that is mounted there.
mount_of() {
    path=$1
    while [ ! -e "$path" ]; do path=$(dirname "$path"); done
    findmnt --noheadings --raw --output TARGET,FSROOT --target "$path" | tail -n 1
}

# Prints the files in the version-2 of a directory that match a pattern.
files_in() {
    find "$1/version-2/" -maxdepth 1 -name "$2" 2>/dev/null | sed 's|.*/||' | sort
}

# Returns whether $named or $beside has a version-2 other than a link that `lead` has made.
has_directory() {
    case $(readlink "$1/version-2") in "$named/version-2" | "$beside/version-2") return 1 ;; esac
    [ -d "$1/version-2" ]
}

has_logs() {
    has_directory "$1" && [ -n "$(files_in "$1" 'log.*')" ]
}

has_same_logs_twice() {
    [ "$(files_in "$named" 'log.*')" = "$(files_in "$beside" 'log.*')" ] || return 1
    for log in $(files_in "$named" 'log.*'); do
        cmp -s "$named/version-2/$log" "$beside/version-2/$log" || return 1
    done
}

# Returns whether a new container could have the data, but not $named. That is so if $named is in
# the container's own layer, or in an anonymous volume, which engines name by 64 hexadecimal digits.
is_named_dir_transient() {
    if has_directory "$named"; then path=$named/version-2; else path=$named; fi
    log_mount=$(mount_of "$path") data_mount=$(mount_of "$data_dir")
    case $data_mount in "$log_mount" | "/ "*) return 1 ;; esac
    echo "$log_mount" | grep -Eq '^/ |/[0-9a-f]{64}(/_data)?$'
}

# Returns whether a server has run on the data. A restored backup is only one snapshot.
has_been_served() {
    snapshots=$(files_in "$data_dir" 'snapshot.*')
    case $(echo $snapshots) in
    "") return 1 ;;
    snapshot.0 | *" "*) return 0 ;;
    *) [ -e "$data_dir/zablab.files.lock" ] ;;
    esac
}

# Sets log_dir to $named, the directory of the configuration, or to $beside, in the data's volume.
choose_log_dir() {
    data_dir=$(configured_dir dataDir) named=$(configured_dir dataLogDir)
    data_dir=$(absolute "${data_dir:-$ZOO_DATA_DIR}")
    beside=$data_dir/datalog named=$(absolute "${named:-$data_dir}")
    if is_named_dir_transient; then log_dir=$beside; else log_dir=$named; fi
    # An earlier start can have generated this zoo.cfg, and the user moved the logs since.
    [ "$named" != "$beside" ] || named=$(absolute "$ZOO_DATA_LOG_DIR")
    for directory in "$named/version-2" "$beside/version-2"; do
        [ ! -d "$directory" ] || [ -r "$directory" ] ||
            refuse "cannot read $directory as user $(id -u), so its transaction logs are unknown."
    done

    if has_logs "$named" && has_logs "$beside"; then
        has_same_logs_twice ||
            refuse "$named/version-2 and $beside/version-2 have different transaction logs. Move" \
                "the outdated one of these directories away."
    elif has_logs "$beside"; then
        [ "$log_dir" = "$beside" ] ||
            echo "note: the transaction logs stay in $beside. To use $named, stop the server," \
                "and move them to $named/version-2." >&2
        log_dir=$beside
    elif has_logs "$named"; then
        # Another command can share its volumes with a running server, whose logs must not move.
        if $is_server && is_named_dir_transient; then log_dir=$beside; else log_dir=$named; fi
    elif ! has_directory "$named" && ! has_directory "$beside" && has_been_served; then
        # If the logs are among the snapshots, the server says how to move them.
        [ -n "$(files_in "$data_dir" 'log.*')" ] ||
            refuse "$data_dir has the snapshots of a server, but its transaction logs are neither" \
                "in $named nor in $beside. Mount their volume at $named. To start without the" \
                "writes after the last snapshot, create the directory $log_dir/version-2."
    fi
}

# Removes the version-2 of a directory if it is empty or a link, and otherwise renames it.
set_aside() {
    if [ -L "$1/version-2" ]; then
        rm "$1/version-2"
    elif [ -d "$1/version-2" ] && ! rmdir "$1/version-2" 2>/dev/null; then
        [ -z "$(files_in "$1" 'snapshot.*')" ] &&
            mv --no-target-directory --backup=numbered "$1/version-2" "$1/version-2.unused"
    fi
}

# Copies the logs of $named to $beside, where they appear only once they are complete and durable.
copy_logs() {
    copy=$beside/version-2.incomplete
    rm -rf "$copy" && mkdir -p "$copy" && cp -a "$named/version-2/." "$copy" && sync -f "$copy" &&
        set_aside "$beside" && mv "$copy" "$beside/version-2" && sync "$beside"
}

# Makes the version-2 of a directory a link to the one in log_dir.
lead() {
    [ "$1" = "$log_dir" ] || [ "$1/version-2" -ef "$log_dir/version-2" ] ||
        { mkdir -p "$1" && set_aside "$1" && ln -s "$log_dir/version-2" "$1/version-2"; }
}

# Leaves one version-2 for the logs, in log_dir. The next start completes interrupted steps.
prepare_log_dir() {
    if [ "$log_dir" = "$beside" ]; then unused=$named; else unused=$beside; fi
    if has_logs "$unused" && ! has_logs "$log_dir"; then
        copy_logs || refuse "cannot copy the transaction logs from $named to $beside."
        echo "note: moved the transaction logs to $beside, because $named would not outlast" \
            "this container." >&2
    fi

    if [ "$log_dir" != "$data_dir" ] && ! has_directory "$log_dir"; then
        { set_aside "$log_dir" && mkdir -p "$log_dir/version-2"; } ||
            refuse "cannot create $log_dir/version-2 as user $(id -u). Mount a directory that" \
                "this user can write at $log_dir."
    fi

    # A directory that is left behind could later be taken for the logs.
    if has_directory "$unused" && [ ! "$unused/version-2" -ef "$log_dir/version-2" ]; then
        set_aside "$unused" 2>/dev/null || ! has_logs "$unused" ||
            refuse "cannot rename $unused/version-2, which has a second copy of the logs."
    fi

    configured=$(configured_dir dataLogDir)
    lead "$(absolute "${configured:-$data_dir}")" ||
        refuse "the transaction logs belong in $log_dir. Set dataLogDir to it in $zoo_cfg."
    # With this link, the official image finds the logs again if it gets the same volumes.
    if [ "$log_dir" = "$beside" ] && [ ! -e "$named/version-2" ] && is_named_dir_transient; then
        lead "$named" 2>/dev/null || true
    fi
}

case "$*" in
*zkServer.sh*start* | *zablab*\ serve* | *zablab*\ start*) is_server=true ;;
*) is_server=false ;;
esac

log_dir=$ZOO_DATA_LOG_DIR
# The lab is static files, and needs no configuration.
if [ "${1:-}" != zablab-lab ]; then
    [ "${1:-}" = zkCli.sh ] || choose_log_dir
    status=0
    create "$zoo_cfg" ZOO_CONF_DIR "$(settings)" || status=2
    create "$myid" ZOO_DATA_DIR "${ZOO_MY_ID:-1}" || status=3
    if [ $status != 0 ]; then
        [ "$log_dir" != "$ZOO_DATA_LOG_DIR" ] || [ -w "$log_dir" ] ||
            echo "note: $ZOO_DATA_LOG_DIR (ZOO_DATA_LOG_DIR) must be writable too." >&2
        exit $status
    fi

    [ "${1:-}" = zkCli.sh ] || prepare_log_dir

    # zoo.cfg and the user's options take precedence over this one.
    words=$(default_words)
    if [ -n "$words" ]; then
        export SERVER_JVMFLAGS="-Dzookeeper.4lw.commands.whitelist=$words ${SERVER_JVMFLAGS:-}"
    fi
fi

# Servers drop root. A newly mounted volume belongs to root, so its owner is changed first.
case "$(id -u) ${1:-}" in
"0 zkServer.sh" | "0 zablab-lab")
    for directory in "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$log_dir" "$ZOO_LOG_DIR"; do
        # This fails for a file that is mounted read-only. The server reports what it cannot write.
        # Any chown makes durableZxid look like a copy, so files with the right owner are skipped.
        {
            mkdir -p "$directory" &&
                find "$directory" ! -user zookeeper -exec chown --no-dereference zookeeper {} +
        } 2>/dev/null || true
    done
    exec setpriv --reuid zookeeper --regid zookeeper --init-groups "$@"
    ;;
esac
exec "$@"
