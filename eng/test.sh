#!/usr/bin/env bash
# Installs the test dependencies (Debian packages), builds, and runs the unit tests and the quick integration tests on etcd 3.5.
# This takes about five minutes. The last line of output is 'N passed, N failed[, N skipped]'.
#   ./eng/test.sh --all             also run the analyzers, all randomized cases, all integration tests (against the native binary)
#                                   and two minutes of fault injection; CI=true has the same effect. The tests that need a
#                                   Kubernetes API server run only if micromamba is available to install it.
#   ./eng/test.sh ... RELEASE...    repeat the integration tests on each listed etcd release (see docs/testing.md);
#                                   RELEASE:faults runs only the tests that inject a fault and check every endpoint's state
set -euo pipefail
. "$(dirname "$0")/lib.sh"

all=${CI:-} releases=()
for argument; do
  case $argument in
    --all) all=true ;;
    -*) die "unknown argument '$argument'; usage: $0 [--all] [RELEASE[:faults]...]" ;;
    *) releases+=("$argument") ;;
  esac
done
[ -z "$all" ] || export TEST_ALL=true

require_dotnet
cd "$root"
results=$root/artifacts/test-results
rm -rf "$results"

log_step "building"
export DOTNET_TieredPGO=0 # The compiler and the tests exit before profile-guided optimization pays off.
if [ -n "$all" ]; then
  dotnet build EtcdProbeExporter.sln -c Release -v quiet &
else
  dotnet build tests/quick.slnf -c Release -v quiet -p:RunAnalyzers=false &
fi
build_pid=$!
"$root/eng/install-test-tools.sh" || { wait "$build_pid"; exit 1; } # Runs in the foreground because sudo may prompt for a password.
wait "$build_pid"

failed=0 runs=0 passed_on_retry=0
# Prints one line per failed test in a TRX file: the test name, a tab and the message.
failures() {
  awk '
    /<UnitTestResult / { failed = /outcome="Failed"/; name = $0; sub(/.* testName="/, "", name); sub(/".*/, "", name) }
    failed && /<Message>/ { why = ""; inside = 1 }
    inside { line = $0; sub(/.*<Message>/, "", line); sub(/<\/Message>.*/, "", line); gsub(/^ +| +$/, "", line); why = why " " line }
    inside && /<\/Message>/ { print name "\t" substr(why, 2, 600); inside = failed = 0 }
  ' "$1" | sed 's/&#x[AD];/ /g; s/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}
# If the run in a TRX file was aborted, prints the reason and the tests that were running. Otherwise prints nothing.
abort_reason() {
  local sequence
  grep -qs '<Text>.*test run was aborted' "$1" || return 0
  sed -n '/<RunInfos>/,/<\/RunInfos>/{s/<[^>]*>//g; s/^ *//; /./p}' "$1" | head -n 20
  sequence=$(sed -n 's/.*<A href="\([^"]*Sequence_[^"]*\)".*/\1/p' "$1" | head -n 1)
  find "$results" -name "$(basename "${sequence:-none}")" -exec sed -n '/Completed="False"/s/.* DisplayName="\([^"]*\)".*/running test: \1/p' {} + | sort -u
}
# run NAME PROJECT [ARG...]: runs dotnet test. A run aborted by a hang or a crash has no results for the remaining tests,
# so it is retried once and reported in the summary.
run() {
  local name=$1 project=$2
  shift 2
  runs=$((runs + 1))
  log_step "testing $name"
  dotnet_test "$name" "$project" "$@" && return
  [ -n "$(abort_reason "$results/$name.trx")" ] || return 1
  mkdir -p "$results/aborted"
  mv "$results/$name.trx" "$results/aborted/"
  log_step "retrying $name because the run was aborted"
  dotnet_test "$name" "$project" "$@"
}
dotnet_test() {
  local name=$1 project=$2
  shift 2
  dotnet test "tests/$project" -c Release --no-build --results-directory "$results" \
    --logger "trx;LogFileName=$name.trx" --logger "console;verbosity=normal" --blame-hang-timeout 5m --blame-hang-dump-type none "$@"
}
# run_on_etcd NAME PROJECT FILTER: runs integration tests. They run in parallel, and CPU contention can trigger an unexpected leader
# election. If at most three tests fail, they are retried serially. If all of them pass, they count as passed and the summary lists them.
run_on_etcd() {
  local filter=$3
  [ -n "$all" ] || filter="Run=quick&($filter)"
  run "$1" "$2" --filter "$filter" && return
  local first=$results/$1.trx retry=$results/retry/$1.trx count
  count=$(failures "$first" | wc -l) || count=0
  if [ "$count" -ge 1 ] && [ "$count" -le 3 ] && ! grep -q 'test run was aborted' "$first"; then
    log_step "retrying $count failed test(s) of $1 serially"
    if dotnet test "tests/$2" -c Release --no-build --results-directory "$results/retry" --logger "trx;LogFileName=$1.trx" \
      --logger "console;verbosity=normal" --blame-hang-timeout 5m --blame-hang-dump-type none \
      --filter "$(failures "$first" | sed 's/[(\t].*//; s/^/FullyQualifiedName=/' | sort -u | paste -sd '|')" -- xUnit.MaxParallelThreads=1 \
      && [ "$(grep -c '<UnitTestResult .*outcome="Passed"' "$retry")" -ge "$count" ]; then
      passed_on_retry=$((passed_on_retry + count))
      return
    fi
  fi
  failed=1
}
# A full run tests the native binary, which is published at low priority during the unit tests. Publishing would take half the time
# of a quick run, so a quick run tests the regular build instead.
publish_dir=$root/artifacts/program
if [ -n "$all" ]; then
  rm -rf "$publish_dir"
  RunAnalyzers=false nice -n 19 "$root/eng/publish.sh" "$publish_dir" & # The build already ran the analyzers.
  publish_pid=$!
fi
# The unit tests simulate tens of thousands of cluster histories. Without these GC settings, collection takes as long as the tests.
DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000 run EtcdProbeExporter.Tests EtcdProbeExporter.Tests || failed=1
if [ -n "$all" ]; then
  if wait "$publish_pid"; then
    export EXPORTER_PROGRAM=$publish_dir/etcd-probe-exporter
  else
    echo "publishing the native binary failed; testing the regular build instead" >&2
    failed=1
  fi
else
  export DOTNET_TC_CallCountThreshold=0x2000 # Avoids tiered recompilation in exporters that run for only a few seconds.
fi
run_on_etcd EtcdProbeExporter.IntegrationTests EtcdProbeExporter.IntegrationTests "Run!=manual"
for release in "${releases[@]}"; do
  case $release in
    *:faults) tests="Category=faults&EachRelease!=no" ;;
    *) tests="EachRelease!=no" ;;
  esac
  ETCD_TEST_RELEASE=${release%:faults} run_on_etcd "EtcdProbeExporter.IntegrationTests-${release%:faults}" EtcdProbeExporter.IntegrationTests "$tests"
done

# The fixed seed selects the same trials on every run. Inconclusive trials (such as a cluster that did not start) count as skipped.
trial_log=$results/fault-injection.log
summary='0 0 0'
if [ -n "$all" ]; then
  log_step "fault injection"
  FAULT_INJECTION_SKIP_BUILD=1 "$root/eng/fault-injection.sh" --minutes 2 --seed 1 --quick | tee "$trial_log" || failed=1
  summary=$(grep -oE '^[0-9]+ trials correct, [0-9]+ misclassified, [0-9]+ inconclusive$' "$trial_log" | grep -oE '[0-9]+' | tr '\n' ' ' || true)
fi
read -r correct misclassified inconclusive <<<"${summary:-0 1 0}"

# total COUNTER: sums a counter over all TRX files.
total() {
  local sum=0 file count
  for file in "$results"/*.trx; do
    count=$(grep -o '<Counters [^>]*' "$file" | grep -oE "(^| )$1=\"[0-9]+\"" | grep -oE '[0-9]+' || echo 0)
    sum=$((sum + count))
  done
  echo $sum
}
if [ -z "$all" ]; then
  not_run=$(dotnet test tests/EtcdProbeExporter.IntegrationTests -c Release --no-build --list-tests --filter "Run!=quick&Run!=manual" | grep '^    ' || true)
  log_step "not run: analyzers, native binary, 90% of randomized cases, 80% of misbehaving-peer cases, fault injection, and $(grep -c . <<<"$not_run") integration tests in:"
  sed -E 's/^ *EtcdProbeExporter\.IntegrationTests\.\w+\.(\w+)\..*/\1/' <<<"$not_run" | sort -u | paste -sd ' ' | fold -s -w 120 | sed 's/^/  /'
  log_step "run everything with './eng/test.sh --all', or one class with 'dotnet test tests/EtcdProbeExporter.IntegrationTests --filter NAME'"
elif ! has_kubernetes; then
  log_step "skipped: the tests that need a Kubernetes API server, because it could not be installed (it requires micromamba)"
fi
# Repeat the failures at the end of the output, where readers look first.
[ $failed = 0 ] || log_step "failed"
[ $passed_on_retry = 0 ] || log_step "$passed_on_retry integration test(s) failed in parallel and passed on a serial retry"
for file in "$results"/*.trx; do
  [ -f "$file" ] || continue
  { failures "$file"; abort_reason "$file"; } | sed "s/^/  $(basename "$file" .trx): /; s/\t/: /"
done
for file in "$results"/aborted/*.trx; do
  [ -f "$file" ] || continue
  abort_reason "$file" | sed "s/^/  $(basename "$file" .trx), first attempt: /"
done
grep -s -A 1 '^misclassified: ' "$trial_log" | sed 's/^/  fault injection: /' || true

[ "$(find "$results" -maxdepth 1 -name '*.trx' | wc -l)" = $runs ] || { echo "a test run produced no results file" >&2; failed=1; }
passed=$(( $(total passed) + passed_on_retry + correct ))
failure_count=$(( $(total failed) - passed_on_retry + misclassified ))
skipped=$(( $(total total) - $(total executed) + inconclusive ))
[ "$failure_count" = 0 ] || failed=1
[ "$passed" -gt 0 ] || failed=1
if [ $failed != 0 ] && [ "$failure_count" = 0 ]; then
  failure_count=1 # An aborted run counts as a failure even if no test failed.
fi
echo "$passed passed, $failure_count failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
exit $failed
