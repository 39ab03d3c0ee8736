#!/bin/sh
# Installs the zablab binary, which includes the lab, into ~/.local/bin. Needs no root.
#
#   ZABLAB_BIN_DIR       installs into another directory
#   ZABLAB_DOWNLOAD_URL  downloads the release's files from a mirror
set -eu

fail() {
    echo "cannot install zablab: $*" >&2
    exit 1
}

platform() {
    case "$(uname -s)" in
    Linux) system=linux ;;
    Darwin) system=macos ;;
    *) fail "no release for $(uname -s); on Windows, run this script in WSL 2" ;;
    esac
    case "$(uname -m)" in
    x86_64 | amd64) echo "x86_64-$system" ;;
    aarch64 | arm64) echo "aarch64-$system" ;;
    *) fail "no release for $(uname -m)" ;;
    esac
}

# Says why the binary may not run.
requirements() {
    [ "$(uname -s)" = Linux ] || return 0
    found=$(getconf GNU_LIBC_VERSION 2>/dev/null) || found="another C library"
    echo "; it needs glibc @GLIBC@ or newer (found $found), in a directory that allows execution"
}

sha256() {
    if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1
}

# Called on the last line, so that a truncated download of this script does nothing.
main() {
    url=${ZABLAB_DOWNLOAD_URL:-@URL@}
    bin=${ZABLAB_BIN_DIR:-$HOME/.local/bin}
    name=zablab-@VERSION@-$(platform)
    command -v curl >/dev/null || fail "curl is missing"

    work=$(mktemp -d "${TMPDIR:-/tmp}/zablab.XXXXXX")
    staged=$bin/.zablab.$$
    trap 'rm -rf "$work" "$staged"' EXIT
    trap 'exit 1' HUP INT TERM

    for file in SHA256SUMS "$name.tar.gz"; do
        curl -fsSL -o "$work/$file" "$url/$file" || fail "the download of $url/$file failed"
    done
    grep -qxF "$(sha256 <"$work/$name.tar.gz")  $name.tar.gz" "$work/SHA256SUMS" ||
        fail "the checksum of $name.tar.gz does not match SHA256SUMS"
    tar -xzf "$work/$name.tar.gz" -C "$work" "$name/bin/zablab"

    # The rename at the end is atomic, and also works while the previous version is running.
    mkdir -p "$bin"
    install -m 755 "$work/$name/bin/zablab" "$staged"
    version=$("$staged" --version) || fail "the binary does not run on this system$(requirements)"
    mv -f "$staged" "$bin/zablab"

    echo "installed $version in $bin"
    case ":$PATH:" in
    *":$bin:"*) echo "start an ensemble and the lab with: zablab up" ;;
    *) echo "add that directory to PATH, or start with: \"$bin/zablab\" up" ;;
    esac
}

main
