#!/usr/bin/env bash
# Checks that a THIRD-PARTY-NOTICES file names every package in the exporter's lock file, except for those that only the build uses.
# With an architecture, the file belongs to a native binary, and must also have the notices of the runtime that is linked into it.
#   ./eng/release/check-notices.sh FILE [amd64|arm64]
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

[ $# = 1 ] || [ $# = 2 ] || die "usage: $0 FILE [amd64|arm64]"
[ -s "$1" ] || die "$1 is missing"
packages=$(jq -r '.dependencies[] | to_entries[] | select(.value.type != "Project" and (.key | endswith("Analyzers") | not))
  | "\(.key) \(.value.resolved)"' "$root/src/EtcdProbeExporter/packages.lock.json")
while read -r package; do
  grep -qxF "Package: $package" "$1" || die "$1 does not name $package"
done <<<"$packages"

[ $# = 2 ] || exit 0
for runtime in Microsoft.NETCore.App.Runtime.NativeAOT Microsoft.AspNetCore.App.Runtime; do
  grep -q "^Package: $runtime\..*-${2/amd64/x64} " "$1" || die "$1 does not name $runtime for $2"
done
grep -qi 'license notice for zlib' "$1" || die "$1 lacks the notices of the libraries inside the runtime, such as zlib"
