#!/bin/sh
# kazoo's own tests, unchanged, against this server:
#     kazoo_suite.sh ZABLAB CHECKOUT_OF_KAZOO [OPTION_OF_PYTEST...]
# Its harness starts `java`, and finds one first that runs the server with the same file and options.
set -eu
ZABLAB=$(realpath "$1")
cd "$2"
shift 2
bin=$(mktemp -d)
trap 'rm -r "$bin"' EXIT
cat >"$bin/java" <<'END'
#!/bin/sh
for word; do
    case $word in -D*) options="$options $word" ;; esac
done
SERVER_JVMFLAGS=$options exec "$ZABLAB" serve "$word"
END
chmod +x "$bin/java"
export ZABLAB PATH="$bin:$PATH" ZOOKEEPER_CLASSPATH=none ZOOKEEPER_VERSION=3.9.4
python3 -m pytest kazoo/tests "$@"
