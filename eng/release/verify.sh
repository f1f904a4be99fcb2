#!/usr/bin/env bash
# The release's gate. It runs what can fail and what .ci/run leaves out, and prints one line for each step.
# Requires root, Debian 12, podman and the Git history.
#   ./eng/release/verify.sh
# Run it again after an interruption or a fix. It skips a finished step unless a commit has changed the files that the step tests.
# The logs go to artifacts/release, where deleting STEP.done repeats a step.
# If this machine cannot download etcd 3.6, 3.7 and kine, provide them in ETCD_RELEASES (docs/testing.md).
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

[ $# = 0 ] || die "usage: $0"
[ "$(id -u)" = 0 ] || die "root is required to install the packages and to inject network faults"
command -v podman >/dev/null || die "install podman, which the image test needs"
require_dotnet
cd "$root"
read_previous_release
version=$(eng/release/version.sh)
eng/release/release.sh check "v$version"
previous=$(sed -n 's/^## //p' CHANGELOG.md | sed -n 2p)
[ "$old_version" = "$previous" ] || die "eng/release/releases.txt must name the previous release, $previous"

product=(src rules 'Directory.*.props' global.json)
packaging=(deploy grafana Dockerfile eng/notices eng/package.sh eng/publish.sh)
tests=(tests ':!tests/EtcdProbeExporter.Benchmarks' ':!tests/EtcdProbeExporter.FaultInjection/README.md' eng/release/releases.txt)
[ -z "$(git status --porcelain -- "${product[@]}" "${packaging[@]}" "${tests[@]}")" ] || die "commit your changes first, because results name a commit"

out=$root/artifacts/release
binary=$out/etcd-probe-exporter-$version.linux-$(dpkg --print-architecture)/etcd-probe-exporter
mkdir -p "$out"
export CI=true # A test fails instead of being skipped.
export hang_timeout=30m # Some of these tests take longer than eng/test.sh allows by default.

hash_files() { git ls-files --stage -- "$@" | git hash-object --stdin; }

run_tools() {
  eng/tools/install-test-tools.sh --all 3.4 3.6
  eng/tools/unpack-packages.sh patroni:patroni python3-etcd:patroni postgresql:pg_ctlcluster
}

run_randomized_cases() { TEST_EXHAUSTIVE=true eng/test.sh EtcdProbeExporter.Tests.; }

# promtool's stored results make this step repeat only the cases whose rules or series have changed.
run_rule_variants() { TEST_EXHAUSTIVE=true EXPORTER_PROGRAM=$binary eng/test.sh IntegrationTests.Rules.; }

run_packages() {
  rm -rf "$out/packages"
  eng/package.sh "$out/packages"
  eng/release/test-packages.sh "$out/packages"
  tar -xf "$out/packages/$(basename "$(dirname "$binary")").tar.gz" -C "$out" # The later steps run this binary.
}

run_image() { eng/release/test-image.sh; }

# .ci/run has time for only the quick tests on these releases.
run_etcd_3_4() { ETCD_TEST_RELEASE=3.4 EXPORTER_PROGRAM=$binary eng/test.sh 'Run=each-release&Run!=quick'; }

run_etcd_3_6() { ETCD_TEST_RELEASE=3.6 EXPORTER_PROGRAM=$binary eng/test.sh 'Run=each-release&Run!=quick'; }

run_release_tests() { EXPORTER_PROGRAM=$binary eng/test.sh Run=release; }

# step NAME [PATH...]: calls run_NAME, unless it has finished with the same content of each PATH. A step without a PATH always runs.
step() {
  local name=$1 started=$SECONDS inputs code
  shift
  inputs=$(hash_files "$@")
  printf '%-20s' "$name"
  if [ $# -gt 0 ] && grep -qsxF "$inputs" "$out/$name.done"; then
    echo "done earlier"
    return
  fi

  rm -f "$out/$name.done"
  # Bash ignores errexit inside a condition, so the exit code is tested afterward.
  set +e
  (set -e; "run_$name") >"$out/$name.log" 2>&1
  code=$?
  set -e
  if [ $code != 0 ]; then
    echo "FAILED; see $out/$name.log"
    exit 1
  fi
  echo "$inputs" >"$out/$name.done"
  echo "done in $(((SECONDS - started + 59) / 60)) min"
}

step tools
step packages "${product[@]}" "${packaging[@]}"
step image "${product[@]}" "${packaging[@]}"
step randomized_cases "${product[@]}" "${tests[@]}"
step rule_variants "${product[@]}" "${tests[@]}"
step etcd_3_4 "${product[@]}" "${packaging[@]}" "${tests[@]}"
step etcd_3_6 "${product[@]}" "${packaging[@]}" "${tests[@]}"
step release_tests "${product[@]}" "${packaging[@]}" "${tests[@]}"

echo "All steps have passed for $version."
