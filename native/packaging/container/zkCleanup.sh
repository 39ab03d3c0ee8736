#!/bin/sh
# The arguments of ZooKeeper's zkCleanup.sh, for `zablab purge`.
set -eu
if [ $# -gt 1 ] && [ "$1" = --config ]; then
    ZOOCFGDIR=$2
    shift 2
fi
export ZOOCFGDIR="${ZOOCFGDIR:-${ZOO_CONF_DIR:-/conf}}"

if [ $# -ne 2 ] || [ "$1" != -n ]; then
    echo "Usage: $0 [--config <conf-dir>] -n <snapshots to keep>" >&2
    exit 2
fi
exec zablab purge --keep "$2"
