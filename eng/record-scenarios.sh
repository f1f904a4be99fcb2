#!/usr/bin/env bash
# Records the scenarios of the paging scorecard from real etcd into tests/recordings. All of them take about 30 minutes on two idle cores.
#   ./eng/record-scenarios.sh [SCENARIO...]
# ETCD_TEST_RELEASE selects the etcd release (see docs/testing.md). The disk faults require permission to attach strace.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

require_dotnet
"$root/eng/install-test-tools.sh"
cd "$root"
log_step "building"
dotnet build tests/EtcdProbeExporter.Recorder -c Release -v quiet
if [ -z "${EXPORTER_PROGRAM:-}" ]; then
  # Dozens of exporters run at once, and the native binary starts without compiling.
  eng/publish.sh artifacts/program
  export EXPORTER_PROGRAM=$root/artifacts/program/etcd-probe-exporter
fi
log_step "recording"
exec dotnet tests/EtcdProbeExporter.Recorder/bin/Release/net10.0/EtcdProbeExporter.Recorder.dll "$@"
