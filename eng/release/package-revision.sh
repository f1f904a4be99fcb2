#!/usr/bin/env bash
# Builds the Debian package and the .NET tool of an earlier revision with that revision's own scripts, for the upgrade tests. They are
# kept in artifacts/packages-REVISION, and are not built again.
#   ./eng/release/package-revision.sh REVISION
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

[ $# = 1 ] || die "usage: $0 REVISION"
out=$root/artifacts/packages-$1
# eng/package.sh writes the checksums last.
[ ! -s "$out/sha256sums.txt" ] || exit 0
require_commit "$1"
commit=$(git -C "$root" rev-parse "$1^{commit}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

log_step "building the packages of revision $1"
git -C "$root" archive "$commit" | tar -x -C "$work"
use_current_dotnet "$work"
SourceRevisionId=$commit RunAnalyzers=false "$work/eng/package.sh" "$out" deb tool
