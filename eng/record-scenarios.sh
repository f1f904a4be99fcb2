#!/usr/bin/env bash
# Records the scenarios of the scorecards from real etcd into tests/recordings. See docs/testing.md.
#   ./eng/record-scenarios.sh [SCENARIO...]                record for the paging scorecard and the dashboards (about 35 minutes on two idle cores)
#   ./eng/record-scenarios.sh --diagnosis [SCENARIO...]    record for the diagnosis scorecard
#   ./eng/record-scenarios.sh --check [SCENARIO...]        record one run of check for each scenario
#   ./eng/record-scenarios.sh --replay [SCENARIO...]       print what the current code says about a diagnosis recording
# ETCD_TEST_RELEASE selects the etcd release. The disk faults require a C compiler and permission to attach strace.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

require_dotnet
cd "$root"
log_step "building"
dotnet build tests/EtcdProbeExporter.FaultInjection -c Release -v quiet
runner=tests/EtcdProbeExporter.FaultInjection/bin/Release/net11.0/EtcdProbeExporter.FaultInjection.dll
[ "${1:-}" != --replay ] || exec dotnet "$runner" record "$@"

eng/tools/install-test-tools.sh 3.4 3.5-root
if [ -z "${EXPORTER_PROGRAM:-}" ]; then
  # Dozens of exporters run at once, and the native binary starts without compiling.
  eng/publish.sh artifacts/program
  export EXPORTER_PROGRAM=$root/artifacts/program/etcd-probe-exporter
fi
log_step "recording"
exec dotnet "$runner" record "$@"
