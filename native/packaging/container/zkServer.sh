#!/bin/sh
# The commands of ZooKeeper's zkServer.sh. zablab itself reads the variables and zookeeper-env.sh.
set -eu
if [ $# -gt 1 ] && [ "$1" = --config ]; then
    ZOOCFGDIR=$2
    shift 2
fi
export ZOOCFGDIR="${ZOOCFGDIR:-${ZOO_CONF_DIR:-/conf}}"

command=${1:-}
case "${2:-}" in
"") set -- ;;
*/*) set -- "$2" ;;
*) set -- "$ZOOCFGDIR/$2" ;;
esac

case "$command" in
start-foreground)
    [ -n "${ZOO_NOEXEC:-}" ] || exec zablab serve "$@"
    zablab serve "$@"
    ;;
start | stop | restart | status | print-cmd) exec zablab "$command" "$@" ;;
version) exec zablab --version ;;
*)
    echo "Usage: $0 [--config <conf-dir>]" \
        "{start|start-foreground|stop|version|restart|status|print-cmd} [config-file]" >&2
    exit 2
    ;;
esac
