#!/usr/bin/env bash
# Soak test: runs the exporter against several real etcd clusters while injecting random faults.
#   ./eng/checks/soak.sh MINUTES [SEED]
# It fails on uncounted attempts, leaks, false consistency reports, or recovery that takes more than a minute. Runs shorter than 30
# minutes skip the memory check.
# Logs to standard output and exits with 0 if all checks pass. Ctrl-C stops early, repairs the clusters and evaluates the run.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

[[ $# -ge 1 && $# -le 2 && $1 =~ ^[0-9]+$ && ${2:-0} =~ ^[0-9]+$ ]] || die "usage: ./eng/checks/soak.sh MINUTES [SEED]"

require_dotnet
"$root/eng/tools/install-test-tools.sh" 3.4
cd "$root"
log_step "building"
dotnet build tests/EtcdProbeExporter.FaultInjection -c Release -v quiet
exec dotnet tests/EtcdProbeExporter.FaultInjection/bin/Release/net11.0/EtcdProbeExporter.FaultInjection.dll soak "$@"
