#!/usr/bin/env bash
# Prints the version from Directory.Build.props. It does not need the .NET SDK.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' "$root/Directory.Build.props" | grep . || die "Directory.Build.props has no Version"
