#!/bin/sh
# Records the fixtures of the replay tests again. Run it in the repository's root, with the path of
# the binary: sim/tests/recordings/record.sh target/ci/zablab
#
# With ZABLAB_KEEP_RECORDINGS=DIR, the process test `every_kind_of_synchronization_replays` writes
# `synchronization.zrec`.
set -eu
zablab=$1

record() {
    name=$1
    shift
    recording=sim/tests/recordings/$name.zrec
    rm -f "$recording"
    "$zablab" up "$@" --save-if-failed "$recording" -- "$0" "$zablab" "$name" || test -s "$recording"
}

if [ $# = 1 ]; then
    record tiny --temporary
    record failover --temporary
    record observer --temporary --observers 1
    record standalone --temporary --servers 1

    data=$(mktemp -d)
    kept="--data $data --client-port 22510 --http 22509"
    "$zablab" up $kept -- "$zablab" cli --server '{servers}' create /n first
    record existing-data $kept
    rm -r "$data"
    exit
fi

fault() {
    "$zablab" fault "$@" >&2
}

# Runs the commands on standard input in one session on the given servers, such as `1,2`.
client() {
    "$zablab" cli --server "$(echo "$ZABLAB_SERVERS" | cut -d , -f "$1")"
}

case $2 in
tiny)
    printf '%s\n' 'stat -w /a' 'create /a one' 'get /a' | client 1 || true
    ;;
failover)
    {
        printf '%s\n' 'create /n 0' 'create -e /e'
        seq -f 'set /n %g' 100
        sleep 1
        fault crash 3
        fault wait
        sleep 2
        seq -f 'create -s /n/s- %g' 5
        sleep 1
        fault start 3
        fault wait
        echo 'set /n last'
    } | client 1,2
    ;;
observer)
    printf '%s\n' 'addauth digest alice:secret' 'create /a one' 'create /a/b' 'deleteall /a' | client 4
    ;;
standalone)
    {
        printf '%s\n' 'create /a one' 'set /a two'
        sleep 1
        fault crash 1
        fault start 1
        fault wait
        sleep 2
        echo 'get /a'
    } | client 1
    ;;
existing-data)
    printf '%s\n' 'get /n' 'set /n second' | client 1
    ;;
esac

# Only the recording of a failed command is saved.
exit 1
