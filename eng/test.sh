#!/usr/bin/env bash
# Installs what the tests need, builds once, and runs in five minutes every pure test and, on etcd 3.5, a test of all that the exporter promises;
# the last line is 'N passed, N failed'.
#   ./eng/test.sh --all          runs all, as CI=true does: the analyzers, the random cases of which else every tenth is tried, on real etcd the
#                                native program and the tests without [Trait("Run", "quick")] too, and two minutes of the campaign
#   ./eng/test.sh … RELEASE…     runs the tests on real etcd once more on each of these releases (docs/testing.md says where they come from);
#                                with RELEASE:truth only those that cause a fault and look at the state of every endpoint
set -euo pipefail
. "$(dirname "$0")/lib.sh"

all=${CI:-} releases=()
for argument; do
  case $argument in
    --all) all=true ;;
    -*) die "unknown argument '$argument': the beginning of $0 has those that there are" ;;
    *) releases+=("$argument") ;;
  esac
done
[ -z "$all" ] || export TEST_ALL=true

need_dotnet
cd "$root"
results=$root/artifacts/test-results
rm -rf "$results"

say "building"
export DOTNET_TieredPGO=0 # compiler and tests have ended before profiles of their code would pay
if [ -n "$all" ]; then
  dotnet build EtcdProbeExporter.sln -c Release -v quiet &
else
  dotnet build tests/quick.slnf -c Release -v quiet -p:RunAnalyzers=false &
fi
building=$!
"$root/eng/install-test-tools.sh" || { wait "$building"; exit 1; } # meanwhile, and in front: it may ask for a password
wait "$building"

failed=0 runs=0 alone=0
# What failed in a result file, a line for each: the test, a tab, and why.
failures() {
  awk '
    /<UnitTestResult / { failed = /outcome="Failed"/; name = $0; sub(/.* testName="/, "", name); sub(/".*/, "", name) }
    failed && /<Message>/ { why = ""; inside = 1 }
    inside { line = $0; sub(/.*<Message>/, "", line); sub(/<\/Message>.*/, "", line); gsub(/^ +| +$/, "", line); why = why " " line }
    inside && /<\/Message>/ { print name "\t" substr(why, 2, 600); inside = failed = 0 }
  ' "$1" | sed 's/&#x[AD];/ /g; s/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}
# Why a run did not come to its end, and the tests that it was in; nothing when it did.
broken_off() {
  local sequence
  grep -qs '<Text>.*test run was aborted' "$1" || return 0
  sed -n '/<RunInfos>/,/<\/RunInfos>/{s/<[^>]*>//g; s/^ *//; /./p}' "$1" | head -n 20
  sequence=$(sed -n 's/.*<A href="\([^"]*Sequence_[^"]*\)".*/\1/p' "$1" | head -n 1)
  find "$results" -name "$(basename "${sequence:-none}")" -exec sed -n '/Completed="False"/s/.* DisplayName="\([^"]*\)".*/it was in \1/p' {} + | sort -u
}
# $1 names the run, $2 the project; the rest goes to dotnet test. A run that breaks off, because a test hangs or ends the process, says nothing
# of the tests behind it: it is made once more, and the end tells of it.
run() {
  local name=$1 project=$2
  shift 2
  runs=$((runs + 1))
  say "testing $name"
  try "$name" "$project" "$@" && return
  [ -n "$(broken_off "$results/$name.trx")" ] || return 1
  mkdir -p "$results/broken"
  mv "$results/$name.trx" "$results/broken/"
  say "testing $name once more: it broke off"
  try "$name" "$project" "$@"
}
try() {
  local name=$1 project=$2
  shift 2
  dotnet test "tests/$project" -c Release --no-build --results-directory "$results" \
    --logger "trx;LogFileName=$name.trx" --logger "console;verbosity=normal" --blame-hang-timeout 5m --blame-hang-dump-type none "$@"
}
# The same for tests on real clusters; $3 chooses among them. They share the processors, and on a busy machine a healthy cluster may hold an election that no test
# asked for. So up to three that failed run once more, by themselves; what passes then is counted as passed, and named at the end.
run_on_etcd() {
  local chosen=$3
  [ -n "$all" ] || chosen="Run=quick&($chosen)"
  run "$1" "$2" --filter "$chosen" && return
  local first=$results/$1.trx again=$results/alone/$1.trx count
  count=$(failures "$first" | wc -l) || count=0
  if [ "$count" -ge 1 ] && [ "$count" -le 3 ] && ! grep -q 'test run was aborted' "$first"; then
    say "once more, by themselves: $count of $1"
    if dotnet test "tests/$2" -c Release --no-build --results-directory "$results/alone" --logger "trx;LogFileName=$1.trx" \
      --logger "console;verbosity=normal" --blame-hang-timeout 5m --blame-hang-dump-type none \
      --filter "$(failures "$first" | sed 's/[(\t].*//; s/^/FullyQualifiedName=/' | sort -u | paste -sd '|')" -- xUnit.MaxParallelThreads=1 \
      && [ "$(grep -c '<UnitTestResult .*outcome="Passed"' "$again")" -ge "$count" ]; then
      alone=$((alone + count))
      return
    fi
  fi
  failed=1
}
# A whole run tests on real etcd the program that is shipped; it is made while the first tests run, in the time that they leave. That would be
# half of a quick run, which takes the program that was built.
program=$root/artifacts/program
if [ -n "$all" ]; then
  rm -rf "$program"
  RunAnalyzers=false nice -n 19 "$root/eng/publish.sh" "$program" & # the build has run them
  publishing=$!
fi
# They simulate histories of a cluster by the ten thousand: without these, the garbage collector takes as long as the tests.
DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000 run EtcdProbeExporter.Tests EtcdProbeExporter.Tests || failed=1
if [ -n "$all" ]; then
  if wait "$publishing"; then
    export EXPORTER_PROGRAM=$program/etcd-probe-exporter
  else
    echo "the program could not be published: what was built is tested in its place" >&2
    failed=1
  fi
else
  export DOTNET_TC_CallCountThreshold=0x2000 # exporters that live for seconds would spend them compiling their code a second time
fi
run_on_etcd EtcdProbeExporter.IntegrationTests EtcdProbeExporter.IntegrationTests "FullyQualifiedName~Tests"
for release in "${releases[@]}"; do
  case $release in
    *:truth) tests="Truth=table" ;;
    *) tests="NeedsEtcd!=no" ;;
  esac
  ETCD_TEST_RELEASE=${release%:truth} run_on_etcd "EtcdProbeExporter.IntegrationTests-${release%:truth}" EtcdProbeExporter.IntegrationTests "$tests"
done

# Always the same episodes, as far as two minutes reach. Those that say nothing (a cluster that did not start) count as skipped.
episodes=$results/campaign.log
summary='0 0 0'
if [ -n "$all" ]; then
  say "campaign"
  CAMPAIGN_IS_BUILT=1 "$root/eng/campaign.sh" --minutes 2 --seed 1 --quick | tee "$episodes" || failed=1
  summary=$(grep -oE '^[0-9]+ episodes right, [0-9]+ misjudged, [0-9]+ that say nothing$' "$episodes" | grep -oE '[0-9]+' | tr '\n' ' ' || true)
fi
read -r right misjudged void <<<"${summary:-0 1 0}"

# The counters of each result file, summed. A project that produced none has failed.
total() {
  local sum=0 file count
  for file in "$results"/*.trx; do
    count=$(grep -o '<Counters [^>]*' "$file" | grep -oE "(^| )$1=\"[0-9]+\"" | grep -oE '[0-9]+' || echo 0)
    sum=$((sum + count))
  done
  echo $sum
}
if [ -z "$all" ]; then
  left=$(dotnet test tests/EtcdProbeExporter.IntegrationTests -c Release --no-build --list-tests --filter "Run!=quick" | grep '^    ' || true)
  say "left out: the analyzers, the native program, nine in ten random cases, four in five hostile peers, the campaign, and $(grep -c . <<<"$left") tests on real etcd, in"
  sed -E 's/^ *EtcdProbeExporter\.IntegrationTests\.(\w+)\..*/\1/' <<<"$left" | sort -u | paste -sd ' ' | fold -s -w 120 | sed 's/^/  /'
  say "./eng/test.sh --all runs everything; dotnet test tests/EtcdProbeExporter.IntegrationTests --filter NAME one of these"
fi
# Once more, where a reader looks first: what failed and why. The rest is above, and in the result files.
[ $failed = 0 ] || say "failed"
[ $alone = 0 ] || say "$alone of the tests on real etcd failed beside others and passed by themselves"
for file in "$results"/*.trx; do
  [ -f "$file" ] || continue
  { failures "$file"; broken_off "$file"; } | sed "s/^/  $(basename "$file" .trx): /; s/\t/: /"
done
for file in "$results"/broken/*.trx; do
  [ -f "$file" ] || continue
  broken_off "$file" | sed "s/^/  $(basename "$file" .trx), first try: /"
done
grep -s -A 1 '^misjudged: ' "$episodes" | sed 's/^/  campaign: /' || true

[ "$(find "$results" -maxdepth 1 -name '*.trx' | wc -l)" = $runs ] || { echo "a run left no results" >&2; failed=1; }
passed=$(( $(total passed) + alone + right ))
bad=$(( $(total failed) - alone + misjudged ))
skipped=$(( $(total total) - $(total executed) + void ))
[ "$bad" = 0 ] || failed=1
[ "$passed" -gt 0 ] || failed=1
if [ $failed != 0 ] && [ "$bad" = 0 ]; then
  bad=1 # a run that broke off counts as a failure, whatever its results say
fi
echo "$passed passed, $bad failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
exit $failed
