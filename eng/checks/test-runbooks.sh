#!/usr/bin/env bash
# Runs the integration tests that execute the runbooks' commands on real etcd. Most of them need root, and are skipped without it.
# With CI=true, they fail instead.
#   ./eng/checks/test-runbooks.sh [CLASS]      CLASS selects one test class, such as RunbookRestoreTests
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

[ $# -le 1 ] || die "usage: $0 [CLASS]"

require_dotnet
cd "$root"
eng/tools/install-test-tools.sh 3.4
eng/tools/fetch-tools.sh kubernetes
install_packages faketime:faketime

project=EtcdProbeExporter.IntegrationTests
log_step "building"
dotnet build "tests/$project" -c Release -v quiet -p:RunAnalyzers=false
dotnet test "tests/$project/bin/Release/net11.0/$project.dll" --filter "FullyQualifiedName~$project.Runbooks.${1:-}" \
  --logger 'console;verbosity=normal' --blame-hang-timeout 5m --blame-hang-dump-type none -- RunConfiguration.TreatNoTestsAsError=true
