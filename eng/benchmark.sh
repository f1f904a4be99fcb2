#!/usr/bin/env bash
# Measures the exporter as it is published: its parts, then the whole against three real members, beside earlier revisions and beside
# another prober. Nothing else may run on the machine meanwhile. What came of it, and why, is in docs/performance.md.
#   ./eng/benchmark.sh [REVISION…]      the working tree, and each of these revisions
# BENCHMARK_FLEETS   endpoints and intervals (default: "3:1s 9:100ms 300:1s")
# BENCHMARK_MEMBERS  so many endpoints make a cluster, and the exporter is measured alone (default: all are one cluster)
# BENCHMARK_SILENT   so many endpoints are cut off in a second measurement of each (default: none; needs root)
# BENCHMARK_TURNS    how often each is measured (default: 3)
# BENCHMARK_SECONDS  for how long calls and CPU are measured in a turn (default: 20)
# BENCHMARK_FLAGS    for the exporter, beside the usual ones (default: none)
# ETCD_PROBE_PEER    a prober with the flags and the output that Comparison.cs reads; none: it is left out
set -euo pipefail
. "$(dirname "$0")/lib.sh"

need_dotnet
install_packages etcd-server:etcd etcd-client:etcdctl util-linux:setsid
"$root/eng/fetch-newer.sh"
work=$(mktemp -d)
cleanup() {
  for revision in "$@"; do git -C "$root" worktree remove --force "$work/$revision.source" 2>/dev/null || true; done
  rm -rf "$work"
}
trap 'cleanup "$@"' EXIT

say "publishing"
cd "$root"
exporters=()
for revision; do
  git worktree add -q --detach "$work/$revision.source" "$revision"
  "$work/$revision.source/eng/publish.sh" "$work/$revision"
  exporters+=("$work/$revision/etcd-probe-exporter")
done
eng/publish.sh "$work/now"
exporters+=("$work/now/etcd-probe-exporter")
dotnet publish tests/EtcdProbeExporter.Floor -c Release -p:PublishAot=true -o "$work/floor" --artifacts-path "$work/build" -v quiet
export BENCHMARK_FLOOR=$work/floor/floor
dotnet build tests/EtcdProbeExporter.Benchmarks -c Release -v quiet
dotnet build-server shutdown >/dev/null 2>&1 || true
benchmarks=$root/tests/EtcdProbeExporter.Benchmarks/bin/Release/net10.0/EtcdProbeExporter.Benchmarks.dll

say "parts"
(cd "$work" && dotnet "$benchmarks" parts --filter "*" --inProcess --join | sed -n '/^| /p')

for fleet in ${BENCHMARK_FLEETS:-3:1s 9:100ms 300:1s}; do
  say "whole"
  TMPDIR=$work dotnet "$benchmarks" whole "${fleet%%:*}" "${fleet##*:}" "${exporters[@]}"
done
