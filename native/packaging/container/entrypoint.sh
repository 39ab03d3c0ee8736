#!/bin/sh
# Generates zoo.cfg and myid from the variables of the official ZooKeeper image, unless the files
# exist, and runs the command. Lists are split at spaces; -f keeps a * in them from expanding.
set -euf

settings() {
    printf '%s=%s\n' \
        dataDir "$ZOO_DATA_DIR" \
        dataLogDir "$ZOO_DATA_LOG_DIR" \
        tickTime "${ZOO_TICK_TIME:-2000}" \
        initLimit "${ZOO_INIT_LIMIT:-5}" \
        syncLimit "${ZOO_SYNC_LIMIT:-2}" \
        autopurge.snapRetainCount "${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}" \
        autopurge.purgeInterval "${ZOO_AUTOPURGE_PURGEINTERVAL:-0}" \
        maxClientCnxns "${ZOO_MAX_CLIENT_CNXNS:-60}" \
        standaloneEnabled "${ZOO_STANDALONE_ENABLED:-true}" \
        admin.enableServer "${ZOO_ADMINSERVER_ENABLED:-true}"
    printf '%s\n' \
        ${ZOO_SERVERS:-"server.1=localhost:2888:3888;2181"} \
        ${ZOO_4LW_COMMANDS_WHITELIST:+"4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"} \
        ${ZOO_CFG_EXTRA:-}
}

# Servers drop root. A newly mounted volume belongs to root, so its owner is changed first.
case "$(id -u) ${1:-}" in
"0 zkServer.sh" | "0 zablab-lab")
    chown -R zookeeper "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
    exec setpriv --reuid zookeeper --regid zookeeper --init-groups "$0" "$@"
    ;;
esac

[ -f "$ZOO_CONF_DIR/zoo.cfg" ] || settings >"$ZOO_CONF_DIR/zoo.cfg"
[ -f "$ZOO_DATA_DIR/myid" ] || echo "${ZOO_MY_ID:-1}" >"$ZOO_DATA_DIR/myid"
exec "$@"
