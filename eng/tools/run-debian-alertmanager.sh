#!/bin/sh
# Runs the Alertmanager that eng/tools/fetch-alertmanager.sh has unpacked, with its own files mounted on /usr/share.
package=$(dirname "$(readlink -f "$0")")/../../artifacts/alertmanager/debian
exec unshare --map-root-user --mount \
  sh -c 'mount --bind "$0/share" /usr/share && exec "$0/bin/prometheus-alertmanager" "$@"' "$package" "$@"
