#!/usr/bin/env bash
# Provides prometheus-alertmanager and amtool in artifacts/alertmanager/bin, in a build that this user can start.
# Debian's build reads its default templates from /usr/share, so it runs in a mount namespace with its own copy of that directory.
# Ubuntu and most containers deny such a namespace. Upstream's build has the templates embedded, and is used there.
# Exits with code 2 if neither build is available, and with code 1 on any other error.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

bin=$root/artifacts/alertmanager/bin
mkdir -p "$bin"

# fetch TOOL: returns whether the tool is available.
fetch() {
  local code=0
  "$root/eng/fetch-tools.sh" "$1" || code=$?
  [ $code != 1 ] || exit 1
  return $code
}

can_mount() { unshare --map-root-user --mount mount --bind "$bin" /usr/share 2>/dev/null; }

if can_mount && fetch alertmanager-debian; then
  # The launcher is replaced in one step, because tests may be starting it.
  install /dev/stdin "$bin/launcher.$$" <<'LAUNCHER'
#!/bin/sh
exec unshare --map-root-user --mount \
  sh -c 'mount --bind "$0/share" /usr/share && exec "$0/bin/prometheus-alertmanager" "$@"' "${0%/*}/../debian" "$@"
LAUNCHER
  mv "$bin/launcher.$$" "$bin/prometheus-alertmanager"
  ln -sf ../debian/bin/amtool "$bin/amtool"
elif fetch alertmanager-upstream; then
  ln -sf ../upstream/alertmanager "$bin/prometheus-alertmanager"
  ln -sf ../upstream/amtool "$bin/amtool"
else
  rm -f "$bin/prometheus-alertmanager" # An earlier run may have had the permission to mount.
  exit 2
fi
