#!/usr/bin/env bash
# Measures the published figures with the native binary. Run it once for a release, as root on an idle machine. It takes about 90 minutes
# on two cores, and requires go or ETCD_PROBE_PEER (eng/benchmark.sh).
#   ./eng/release/measure.sh [STEP...]    run only these steps: fault_trials degradation_trials benchmarks probe_cost readiness_checks
# The trials update their figures in the docs. Copy the other figures from the logs in artifacts/measurements.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

require_dotnet
cd "$root"
version=$(eng/release/version.sh)
out=$root/artifacts/measurements
export EXPORTER_PROGRAM=$out/program/etcd-probe-exporter
export CI=true # A measurement fails instead of being skipped.

# The revision determines the seeds, so that changed code faces new trials.
product=(src rules 'Directory.*.props' global.json)
revision=$(git log -1 --format=%H -- "${product[@]}")
seed=$((16#${revision:0:4}))

fault_injection() { FAULT_INJECTION_SKIP_BUILD=1 eng/fault-injection.sh --results "$out/trials-$version" "$@"; }

# Exit code 1 means that a trial missed. That is a result to publish, so it does not stop the run.
measure_accuracy() { fault_injection --minutes 20 "$@" || [ $? = 1 ]; }

run_fault_trials() {
  measure_accuracy --seed $seed --no-heavy --units 6
  fault_injection --write | tee "$out/fault-figures.md"
  grep -q 'were misclassified' "$out/fault-figures.md" || die "no fault-injection trial was conclusive"
}

run_degradation_trials() {
  measure_accuracy --seed $((seed + 2)) --degradation
  fault_injection --degradation --write
}

# These are the sizes that docs/performance.md publishes.
run_benchmarks() { BENCHMARK_FLEETS=3:5s BENCHMARK_FROZEN='167 333' eng/benchmark.sh; }

run_probe_cost() { eng/measure-probe-cost.sh "$EXPORTER_PROGRAM" --probe.interval=15s; }

run_readiness_checks() {
  local project=EtcdProbeExporter.IntegrationTests
  MEASURE=1 dotnet test "tests/$project/bin/Release/net11.0/$project.dll" --filter Probe_load_on_a_slow_disk \
    --logger 'console;verbosity=detailed' -- RunConfiguration.TreatNoTestsAsError=true
}

[ $# -gt 0 ] || set -- fault_trials degradation_trials benchmarks probe_cost readiness_checks
for step; do
  declare -F "run_$step" >/dev/null || die "unknown step '$step'; the header of $0 lists the steps"
done
[ "$(id -u)" = 0 ] || die "root is required to inject network faults"
if [[ " $* " == *" benchmarks "* ]]; then
  command -v "${ETCD_PROBE_PEER:-go}" >/dev/null || die "install go or set ETCD_PROBE_PEER, which the benchmarks need"
fi
[ -z "$(git status --porcelain -- "${product[@]}")" ] || die "commit your changes first, because results name a commit"

eng/tools/install-test-tools.sh --all 3.4 3.6 3.7
dotnet build EtcdProbeExporter.sln -c Release -v quiet -p:RunAnalyzers=false
RunAnalyzers=false eng/publish.sh "$out/program"
for step; do
  log_step "$step of $version at ${revision:0:8}" | tee "$out/$step.log"
  "run_$step" 2>&1 | tee -a "$out/$step.log"
done
