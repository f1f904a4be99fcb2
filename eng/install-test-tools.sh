#!/usr/bin/env bash
# Obtains the tools of the quick test run on Debian or Ubuntu. It installs missing system packages, as root or through sudo, and
# downloads the tools that eng/tools.txt pins into artifacts/.
#   ./eng/install-test-tools.sh --all             also obtain the tools of the full run; TEST_ALL=true has the same effect
#   ./eng/install-test-tools.sh ... RELEASE...    also obtain these etcd releases, such as 3.7, unless ETCD_RELEASES provides them
# If a tool cannot be obtained, as without sudo, its tests are skipped. With CI=true, or for a named RELEASE, that is an error.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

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

# The simulated nodes of the runbook tests use the user and the configuration file of the system's etcd package.
packages=(etcd-server:etcd etcd-client:etcdctl prometheus:prometheus prometheus-alertmanager:amtool strace:strace iproute2:ip
  nftables:nft faketime:faketime procps:pkill util-linux:setsid curl:curl ca-certificates:update-ca-certificates unzip:unzip zstd:zstd)
required=()
optional=(etcd-3.5 promtool-old promtool-new helm kubectl)

all=${TEST_ALL:-}
for argument; do
  case $argument in
    --all) all=true ;;
    [0-9]*.[0-9]*) is_provided "etcd-$argument" || required+=("etcd-$argument") ;;
    *) die "unknown argument '$argument'; usage: $0 [--all] [RELEASE...]" ;;
  esac
done
if [ "$all" = true ]; then
  packages+=(chromium:chromium g++:gcc git:git haproxy:haproxy)
  optional+=(etcd-3.5-root prometheus-new victoria-metrics kubernetes)
  for tool in etcd-3.4 etcd-3.6 etcd-3.7 kine; do
    is_provided "$tool" || optional+=("$tool")
  done
fi

allow_skipping() {
  [ "${CI:-}" != true ] || exit 1
  warn "the tests that need these tools will be skipped"
}
# Debian 12 includes promtool in the prometheus package, and later releases package it separately.
{ install_packages "${packages[@]}" && install_packages promtool:promtool; } || allow_skipping
[ ${#required[@]} = 0 ] || with_progress downloading "$root/eng/fetch-tools.sh" "${required[@]}"
with_progress downloading "$root/eng/fetch-tools.sh" "${optional[@]}" || { [ $? = 2 ] && allow_skipping; } || exit 1
# The API server tests look for helm next to kubectl.
[[ ! -x $root/artifacts/helm/helm || ! -d $kubernetes/bin ]] || ln -sf ../../helm/helm "$kubernetes/bin/helm"
