#!/usr/bin/env bash
# Provides prometheus-alertmanager and amtool in artifacts/alertmanager/bin, in a build that this user can start.
# Debian's build reads its default templates from /usr/share, so it runs in a mount namespace with its own copy of that directory.
# Ubuntu and most containers deny such a namespace. Upstream's build has the templates embedded, and is used there.
# Exits with code 2 if neither build is available, and with code 1 on any other error.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

bin=$root/artifacts/alertmanager/bin
mkdir -p "$bin"

# fetch TOOL: returns whether the tool is available.
fetch() {
  local code=0
  "$root/eng/tools/fetch-tools.sh" "$1" || code=$?
  [ $code != 1 ] || exit 1
  return $code
}

can_mount() { unshare --map-root-user --mount mount --bind "$bin" /usr/share 2>/dev/null; }

# link NAME TARGET: leaves a current link alone, because it may belong to root.
link() { [ "$(readlink "$bin/$1")" = "$2" ] || ln -sf "$2" "$bin/$1"; }

if can_mount && fetch alertmanager-debian; then
  link prometheus-alertmanager "$root/eng/tools/run-debian-alertmanager.sh"
  link amtool ../debian/bin/amtool
elif fetch alertmanager-upstream; then
  link prometheus-alertmanager ../upstream/alertmanager
  link amtool ../upstream/amtool
else
  rm -f "$bin/prometheus-alertmanager" # An earlier run may have had the permission to mount.
  exit 2
fi
