#!/bin/sh
# For commands that were written for the official image of ZooKeeper.
exec zablab cli "$@"
