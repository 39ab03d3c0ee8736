#!/bin/sh
# Records the failover that Real servers plays when there are no servers. Run it in the repository's
# root, with the path of the binary: www/tools/record-failover.sh target/release/zablab
set -eu
zablab=$1
recording=www/src/real/live/recording/failover.zrec

if [ -z "${ZABLAB_CONTROL:-}" ]; then
    rm -f "$recording"
    "$zablab" up --temporary --save-if-failed "$recording" -- "$0" "$zablab" || test -s "$recording"
    exit
fi

# The client uses S1, which is a follower before and after the election.
{
    sleep 1
    echo 'create /color blue'
    sleep 1
    "$zablab" fault crash 3 >&2
    "$zablab" fault wait >&2
    sleep 2
    echo 'set /color pink'
    sleep 1
    "$zablab" fault start 3 >&2
    "$zablab" fault wait >&2
    sleep 1
} | "$zablab" cli --server "${ZABLAB_SERVERS%%,*}"

# Only the recording of a failed command is saved.
exit 1
