#!/bin/sh
# For commands that were written for the official image of ZooKeeper.
export ZOOCFGDIR="${ZOOCFGDIR:-${ZOO_CONF_DIR:-/conf}}"
exec zablab cli "$@"
