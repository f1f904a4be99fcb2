#!/usr/bin/env bash
# Updates the NuGet lock files and the generated files, and prints the paths of the generated files that changed. Requires helm.
# eng/EtcdProbeExporter.Generator/GeneratedFiles.cs lists them.
#   ./eng/generate.sh --snapshots    also accept the current output as the new test snapshots
set -euo pipefail
. "$(dirname "$0")/lib.sh"

case $* in
  '' | --snapshots) ;;
  *) die "unknown argument '$*'; usage: $0 [--snapshots]" ;;
esac
require_dotnet
cd "$root"
[ -x artifacts/helm/helm ] || command -v helm >/dev/null || die "helm not found; run ./eng/tools/install-test-tools.sh"

# The lock files contain the versions of the NuGet packages and of the projects.
dotnet restore EtcdProbeExporter.sln --force-evaluate -v quiet
dotnet run --project eng/EtcdProbeExporter.Generator -c Release -p:RunAnalyzers=false
if [ $# -gt 0 ]; then
  UPDATE_SNAPSHOTS=1 dotnet test tests/EtcdProbeExporter.Tests -c Release -p:RunAnalyzers=false --filter Snapshot=yes
fi
