#!/usr/bin/env bash
# Obtains the tools of the quick test run on Debian or Ubuntu, without root. The tools that eng/tools/tools.txt pins and the distribution's
# missing ones all go into artifacts/. Only the full run installs anything on the system: git, faketime and a C compiler.
#   ./eng/tools/install-test-tools.sh --all             also obtain the tools of the full run
#   ./eng/tools/install-test-tools.sh ... RELEASE...    also obtain these etcd releases, such as 3.7, unless ETCD_RELEASES provides them
# If a tool cannot be obtained, its tests are skipped. With CI=true, or for a named RELEASE, that is an error.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

# Lists what ETCD_RELEASES provides. Like the tests, it searches each directory and its direct subdirectories.
provided=()
IFS=: read -ra parents <<<"${ETCD_RELEASES:-}"
for parent in "${parents[@]}"; do
  [ -n "$parent" ] || continue
  [ -d "$parent" ] || die "ETCD_RELEASES lists $parent, which is not a directory"
  for directory in "$parent" "$parent"/*/; do
    [ ! -f "$directory/kine" ] || provided+=(kine)
    [[ -f $directory/etcd && -f $directory/etcdctl ]] || continue
    provided+=("etcd-$("$directory/etcd" --version | sed -n 's/^etcd Version: \([0-9]*\.[0-9]*\)\..*/\1/p')")
  done
done
is_provided() { [[ " ${provided[*]} " == *" $1 "* ]]; }

unpacked=(strace:strace iproute2:ip iproute2:ss iproute2:tc nftables:nft procps:pgrep procps:pkill procps:ps procps:top
  curl:curl jq:jq openssl:openssl unzip:unzip zstd:zstd)
installed=()
required=()
optional=(etcd-3.5 prometheus promtool-new helm kubectl)

all=false
for argument; do
  case $argument in
    --all) all=true ;;
    [0-9]*.[0-9]*) is_provided "etcd-$argument" || required+=("etcd-$argument") ;;
    *) die "unknown argument '$argument'; usage: $0 [--all] [RELEASE...]" ;;
  esac
done
if [ "$all" = true ]; then
  installed+=(g++:gcc git:git faketime:faketime)
  unpacked+=(haproxy:haproxy)
  optional+=(etcd-3.5-root prometheus-new victoria-metrics kubernetes)
  for tool in etcd-3.4 etcd-3.6 etcd-3.7 kine; do
    is_provided "$tool" || optional+=("$tool")
  done
fi
# The quick run skips the browser tests if there is no browser, but CI must not skip a test.
if [ "$all" = true ] || [ "${CI:-}" = true ]; then
  command -v google-chrome >/dev/null || unpacked+=(chromium:chromium)
fi

allow_skipping() {
  [ "${CI:-}" != true ] || exit 1
  warn "the tests that need these tools will be skipped"
}
# obtain SCRIPT [ARG...]: runs a script of this directory that exits with code 2 if a tool is unavailable.
obtain() {
  local code=0
  with_progress downloading "$root/eng/tools/$1" "${@:2}" || code=$?
  case $code in
    0) ;;
    2) allow_skipping ;;
    *) exit 1 ;;
  esac
}
install_packages "${installed[@]}" || allow_skipping
obtain unpack-packages.sh "${unpacked[@]}"
[ ${#required[@]} = 0 ] || with_progress downloading "$root/eng/tools/fetch-tools.sh" "${required[@]}"
obtain fetch-tools.sh "${optional[@]}"
obtain fetch-alertmanager.sh
# The API server tests look for helm next to kubectl.
[[ ! -x $root/artifacts/helm/helm || ! -d $kubernetes/bin ]] || ln -sf ../../helm/helm "$kubernetes/bin/helm"
