#!/bin/sh
# For commands and health checks that were written for the official image of ZooKeeper.
set -eu
config=${2:-$ZOO_CONF_DIR/zoo.cfg}
case "${1:-}" in
start-foreground) exec zablab serve "$config" ;;
start | stop | restart | status) exec zablab "$1" "$config" ;;
version) exec zablab --version ;;
esac
echo "usage: zkServer.sh start-foreground|start|stop|restart|status|version [zoo.cfg]" >&2
exit 2
