#!/usr/bin/env bash
# Fetches the test tools, builds, and runs the unit tests and the integration tests with the trait Run=quick, on etcd 3.5.
# It lists the tests that it skips because a tool or a permission is missing. With CI=true, a skipped test fails the run.
# The last line of output is 'N passed, N failed[, N skipped]'.
#   ./eng/test.sh FILTER                run the tests that this filter of 'dotnet test' selects, such as part of a name or Run=each-release
#   ./eng/test.sh --all [RELEASE...]    run the analyzers, all tests that docs/testing.md does not leave to the release (against the native
#                                       binary) and one fault-injection trial, and repeat the release-dependent tests on each etcd RELEASE
#                                       (only the quick ones, except on the last RELEASE)
# Results go to artifacts/test-results. If a pinned Debian package is unavailable, the suite's current signed version is used, with a
# warning. DEBIAN_MIRROR selects another mirror.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
require_linux

usage="usage: $0 [FILTER | --all [RELEASE...]]"
releases=()
case ${1:-}:$# in
  :0) mode=quick ;;
  --all:*) mode=all releases=("${@:2}") ;;
  [!-]*:1) mode=filter ;;
  *) die "$usage" ;;
esac
for release in "${releases[@]}"; do
  [[ $release =~ ^[0-9]+\.[0-9]+$ ]] || die "'$release' is not an etcd release such as 3.6; $usage"
done

require_dotnet
cd "$root"
results=$root/artifacts/test-results
rm -rf "$results"
mkdir -p "$results"
unit=EtcdProbeExporter.Tests integration=EtcdProbeExporter.IntegrationTests
step() { log_step "[${SECONDS}s] $*"; }

# Background jobs ignore Ctrl+C, so they are stopped explicitly.
stop_tree() {
  local child children
  children=$(grep -ls "^PPid:\s$1$" /proc/[0-9]*/status | cut -d / -f 3 || true) # pgrep may not have been unpacked yet.
  kill "$1" 2>/dev/null || true
  for child in $children; do stop_tree "$child"; done
}
stop_jobs() {
  local job
  for job in $(jobs -pr); do stop_tree "$job"; done
}
trap stop_jobs EXIT

step "building"
export DOTNET_TieredPGO=0 # The compiler and the tests exit before profile-guided optimization pays off.
export DOTNET_EnableDiagnostics=0 # Each exporter that a test kills would leave three sockets and pipes in /tmp.
build=(tests/quick.slnf -p:RunAnalyzers=false)
tools=(${ETCD_TEST_RELEASE:+"$ETCD_TEST_RELEASE"})
if [ "$mode" = all ]; then
  build=(EtcdProbeExporter.sln)
  tools=(--all "${releases[@]}")
fi
dotnet build "${build[@]}" -c Release -v quiet -nodeReuse:false &
build_pid=$!
"$root/eng/tools/install-test-tools.sh" "${tools[@]}" # Runs in the foreground because sudo may prompt for a password.
with_progress building wait "$build_pid"

failed=0
# run NAME PROJECT FILTER [ARG...]: runs tests and writes NAME.trx. The file NAME.started shows that results are expected.
run() {
  local name=$1 project=$2 filter=$3
  shift 3
  step "testing $name"
  touch "$results/$name.started"
  with_progress "testing $name" dotnet test "tests/$project/bin/Release/net11.0/$project.dll" --filter "$filter" \
    --results-directory "$results" --logger "trx;LogFileName=$name.trx" --logger "console;verbosity=minimal" \
    --blame-hang-timeout "${hang_timeout:-5m}" --blame-hang-dump-type none "$@" || failed=1
}
run_unit() { run unit "$unit" "$1"; }

# These namespaces need no etcd, and their tools use every CPU. They run before the live tests, whose members they would slow down.
offline="$integration.Rules.|$integration.Deploy.|$integration.Grafana."
live="FullyQualifiedName!~${offline//|/\&FullyQualifiedName!~}"
run_offline() { hang_timeout=30m run offline "$integration" "($offline)&($1)" -- xUnit.MaxParallelThreads="$(nproc)"; }

# Tiered recompilation costs a third of the CPU time of an exporter that runs for only a few seconds. The native binary has no JIT.
run_live() { DOTNET_TC_CallCountThreshold=0x2000 run "$1" "$integration" "$live&($2)"; }

trial_log=$results/fault-injection.log
summary='0 0 0'
case $mode in
  quick)
    # Publishing the native binary would take too long, so these tests use the regular build.
    run_unit "$unit"
    run_offline Run=quick
    run_live live Run=quick
    log_step "'./eng/test.sh --all' runs the other integration tests, the analyzers and the native binary"
    ;;
  filter)
    run_unit "$1"
    run_offline "$1"
    run_live live "$1"
    ;;
  all)
    publish_dir=$root/artifacts/program
    rm -rf "$publish_dir"
    RunAnalyzers=false "$root/eng/publish.sh" "$publish_dir" & # The build already ran the analyzers.
    publish_pid=$!
    run_unit "$unit"
    if with_progress "publishing the native binary" wait "$publish_pid"; then
      export EXPORTER_PROGRAM=$publish_dir/etcd-probe-exporter
    else
      echo "publishing the native binary failed; testing the regular build instead" >&2
      failed=1
    fi
    run_offline 'Run!=release'
    run_live live 'Run!=release&Run!=measure'
    for release in "${releases[@]}"; do
      filter='Run=each-release&Run=quick' # eng/release/verify.sh runs the others.
      if [ "$release" = "${releases[-1]}" ]; then filter=Run=each-release; fi
      ETCD_TEST_RELEASE=$release run_live "etcd-$release" "$filter"
    done

    # One trial with a repeatable result shows that the runner works. Trials with several faults measure accuracy, and can miss by chance
    # (docs/accuracy.md). An inconclusive trial (such as a cluster that did not start) fails the run.
    step "fault injection"
    FAULT_INJECTION_SKIP_BUILD=1 "$root/eng/fault-injection.sh" --trials 1 --seed 1 --faults 'NOSPACE alarm disarmed' \
      | tee "$trial_log" || failed=1
    summary=$(sed -nE 's/^([0-9]+) trials correct, ([0-9]+) misclassified, ([0-9]+) inconclusive$/\1 \2 \3/p' "$trial_log")
    ;;
esac
read -r passed failure_count skipped <<<"${summary:-0 1 0}"

# Prints one line for each failed test in a TRX file, and one for each class whose tests were skipped.
notable_tests() {
  awk '
    /<UnitTestResult / {
      outcome = /outcome="Failed"/ ? "failed" : /outcome="NotExecuted"/ ? "skipped" : ""
      name = $0; sub(/.* testName="/, "", name); sub(/".*/, "", name)
    }
    /<\/Results>/ { exit }
    outcome && /<Message>/ { why = ""; inside = 1 }
    inside { line = $0; sub(/.*<Message>/, "", line); sub(/<\/Message>.*/, "", line); gsub(/^ +| +$/, "", line); why = why " " line }
    inside && /<\/Message>/ {
      # An assertion states what it expected after the actual value, which can be a whole page.
      if (length(why) > 600) why = substr(why, 1, 300) " [...] " substr(why, length(why) - 299)
      if (outcome == "failed") print "failed: " name ":" why
      else { sub(/\(.*/, "", name); parts = split(name, part, "."); skipped[part[parts - 1] ":" why]++ }
      inside = 0; outcome = ""
    }
    END { for (group in skipped) print "skipped " skipped[group] " in " group | "sort" }
  ' "$1" | sed 's/&#x[AD];/ /g; s/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}
# If the run in a TRX file was aborted, prints the reason and the tests that were running. Otherwise prints nothing.
abort_reason() {
  local sequence
  grep -qs '<Text>.*test run was aborted' "$1" || return 0
  sed -n '/<RunInfos>/,/<\/RunInfos>/{s/<[^>]*>//g; s/^ *//; /./p}' "$1" | sed -n 1,20p
  sequence=$(sed -n 's/.*<A href="\([^"]*Sequence_[^"]*\)".*/\1/p' "$1" | sed -n 1p)
  find "$results" -name "$(basename "${sequence:-none}")" \
    -exec sed -n '/Completed="False"/s/.* DisplayName="\([^"]*\)".*/running test: \1/p' {} + | sort -u
}
# counter FILE NAME: prints a counter of a TRX file.
counter() { sed -nE "/<Counters /s/.* $2=\"([0-9]+)\".*/\1/p" "$1"; }

# Repeat the failures at the end of the output, where readers look first.
step "summary"
for started in "$results"/*.started; do
  name=$(basename "$started" .started)
  file=$results/$name.trx
  if [ ! -f "$file" ] || { [ "$mode" != filter ] && [ "$(counter "$file" total)" = 0 ]; }; then
    echo "  $name: no test results"
    failed=1
    continue
  fi
  { notable_tests "$file"; abort_reason "$file"; } | sed "s/^/  $name: /"
  passed=$((passed + $(counter "$file" passed)))
  failure_count=$((failure_count + $(counter "$file" failed)))
  not_executed=$(($(counter "$file" total) - $(counter "$file" executed)))
  if [ "${CI:-}" = true ]; then failure_count=$((failure_count + not_executed)); else skipped=$((skipped + not_executed)); fi
done
grep -s -A 1 '^misclassified: ' "$trial_log" | sed 's/^/  fault injection: /' || true

[ "$failure_count" = 0 ] && [ "$passed" -gt 0 ] || failed=1
if [ $failed != 0 ] && [ "$failure_count" = 0 ]; then
  failure_count=1 # An aborted run counts as a failure even if no test failed.
fi
echo "$passed passed, $failure_count failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
exit $failed
