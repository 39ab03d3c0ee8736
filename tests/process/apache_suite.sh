#!/bin/sh
# Runs Apache ZooKeeper's own Java tests against Zablab, with ZooKeeper as the control.
set -eu

usage() {
    cat <<'END'
usage: apache_suite.sh ZABLAB TESTS JARS RESULTS [PATTERN]

  ZABLAB   the zablab binary
  TESTS    zookeeper-3.9.5-tests.jar, or target/test-classes of a built zookeeper-server
  JARS     a directory with the jars of ZooKeeper 3.9.5 (lib/ of its release), the libraries
           that its tests use (JUnit 5 with junit-platform-launcher and junit-vintage-engine,
           JUnit 4, Hamcrest, Mockito, Objenesis, Commons Collections 4, Bouncy Castle),
           and Javassist
  RESULTS  a directory for results and logs; earlier ones in it are replaced
  PATTERN  a regular expression that selects test classes, such as 'Watch|Chroot'

Maven Central has all of the jars. The tests are in
https://repo1.maven.org/maven2/org/apache/zookeeper/zookeeper/3.9.5/

Needs Linux with user namespaces, and JDK 17. JOBS classes run at once (default: 4),
and at most two on ZooKeeper.
Exits with 1 if the results differ from apache/expected.txt, and with 2 if the tests cannot run.
END
}

fail() {
    echo "apache_suite.sh: $1" >&2
    exit 2
}

# Replaces the shell with a command that can reach only loopback, and whose children end with it.
isolated() {
    exec unshare --map-root-user --net --pid --mount-proc --kill-child \
        sh -c 'ip link set lo up && "$@"' - "$@"
}

case ${1-} in -h | --help) usage && exit ;; esac
[ $# -eq 4 ] || [ $# -eq 5 ] || { usage >&2 && exit 2; }
{ [ -f "$1" ] && [ -x "$1" ]; } || fail "ZABLAB is not an executable file: $1"
[ -e "$2" ] || fail "TESTS does not exist: $2"
[ -d "$3" ] || fail "JARS is not a directory: $3"
jobs=${JOBS:-4}
case $jobs in 0* | *[!0-9]*) fail "JOBS is not a positive number: $jobs" ;; esac
command -v javac >/dev/null || fail "cannot find javac: install JDK 17"
(isolated true) || fail "cannot create a network namespace with unshare and ip"
mkdir -p "$4" || fail "cannot create RESULTS: $4"

adapter=$(dirname "$(realpath "$0")")/apache
zablab=$(realpath "$1") tests=$(realpath "$2") jars=$(realpath "$3") results=$(realpath "$4")
pattern=${5-.}
work=$(mktemp -d)
workers=
trap 'for worker in $workers; do kill -KILL "$worker" 2>/dev/null || :; done; wait; rm -rf "$work"' EXIT
trap 'exit 2' INT TERM
cd "$work"

if [ -f "$tests" ]; then
    mkdir tests
    (cd tests && jar xf "$tests") || fail "TESTS is not a jar: $tests"
    tests=$work/tests
fi
[ -f "$tests/org/apache/zookeeper/test/ClientBase.class" ] ||
    fail "TESTS does not contain ZooKeeper's compiled tests: $2"
classes=$(cd "$tests" && find org -name '*Test.class' ! -name '*$*' | sed 's/\.class$//; s,/,.,g' |
    grep -E -e "$pattern" | sort)
[ -n "$classes" ] || fail "no test class matches PATTERN: $pattern"
javac -J-XX:TieredStopAtLevel=1 -Xlint:all,-path,-classfile -Werror -proc:none -cp "$jars/*" \
    -d adapter "$adapter"/*.java || fail "cannot compile the adapter: a jar is missing from $jars (see --help)"
echo "127.0.0.1 localhost $(uname -n)" >hosts

# The tests' certificate has expired. Java accepts it from a trust store, but Zablab does not.
cp -R "$tests/data" data
rm data/ssl/*.jks
stores() {
    keytool -J-XX:TieredStopAtLevel=1 "$@" -alias test -storetype JKS -storepass testpass 2>>keytool.log
}
{
    stores -genkeypair -keystore data/ssl/testKeyStore.jks -keypass testpass -keyalg RSA \
        -dname CN=localhost -ext SAN=DNS:localhost,IP:127.0.0.1 &&
        stores -exportcert -keystore data/ssl/testKeyStore.jks |
        stores -importcert -keystore data/ssl/testTrustStore.jks -noprompt
} || fail "cannot create key stores: $(cat keytool.log)"

java="java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx512m -Djdk.net.hosts.file=hosts"
export CLASSPATH="$jars/*:$tests:$work/adapter"

# run NAME COMMAND...: runs the classes, and replaces RESULTS/NAME. COMMAND starts a server.
run() {
    name=$1
    shift
    mkdir -p "$results/$name" "claims/$name"
    rm -f "$results/$name"/*.tsv "$results/$name"/*.log
    for _ in $(seq "$jobs"); do
        # shellcheck disable=SC2086 # $java is a command with options.
        echo "$classes" | isolated $java -Dtest.data.dir="$work/data" \
            Suite "$adapter/expected.txt" "$results" "$name" "$@" &
        workers="$workers $!"
    done
    for worker in $workers; do
        wait "$worker" || fail "a test JVM failed: see the logs in $results/$name"
    done
    workers=
}

run zablab "$zablab" serve
# With more classes at once, ZooKeeper's servers start too slowly, which hides Zablab's failures.
[ "$jobs" -le 2 ] || jobs=2
# shellcheck disable=SC2086
run zookeeper $java Control
echo "$classes" | $java Report "$adapter/expected.txt" "$results"
