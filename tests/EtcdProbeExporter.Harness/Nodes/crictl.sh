#!/bin/bash
# Stands in for crictl on a SimulatedNode. /run/node/containers/NAME holds a container's process ID, which is also the container's ID.
set -euo pipefail
shopt -s nullglob
[ ! -e /run/node/no-runtime ] || { echo "connect: connection refused" >&2; exit 1; }

case $* in
  'ps -q --name '*)
    for file in /run/node/containers/*; do
      if [[ ${file##*/} =~ $4 && -e /proc/$(<"$file") ]]; then cat "$file"; fi
    done
    ;;
  'stop --timeout '*)
    kill "$4"
    while [ -e "/proc/$4" ]; do
      [ $SECONDS -lt "$3" ] || kill -KILL "$4"
      sleep 0.1
    done
    ;;
  'exec '*) echo "exec: ${*:3}" ;;
  *) echo "the stand-in does not support: crictl $*" >&2; exit 1 ;;
esac
