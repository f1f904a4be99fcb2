#!/usr/bin/env bash
# Provides tools of this Debian or Ubuntu release without installing them, so it needs no root and adds no service or user.
#   ./eng/tools/unpack-packages.sh PACKAGE:COMMAND...
# For each missing COMMAND, it unpacks PACKAGE and its missing dependencies into artifacts/system, and writes a launcher that eng/lib.sh
# has on PATH. Exits with code 2 if a package is unavailable.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

mapfile -t missing < <(missing_packages "$@" | sort -u)
[ ${#missing[@]} -gt 0 ] || exit 0

system=$root/artifacts/system
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# apt uses the system's sources and keys, but its own package lists. The system's hooks are cleared, because they write to /var.
download() {
  mkdir -p "$work"/{lists,archives}/partial
  cat >"$work/apt.conf" <<CONF
Dir::State { lists "$work/lists"; extended_states "$work/extended_states"; };
Dir::Cache "$work";
Dir::Log "$work";
APT::Sandbox::User "root";
Debug::NoLocking "true";
Acquire { Retries "2"; Languages "none"; GzipIndexes "false"; };
#clear APT::Update;
CONF
  # A broken third-party source fails the update, although the distribution's lists are complete.
  apt-get -qq -c "$work/apt.conf" update || warn "some package lists are unavailable"
  apt-get -qq -c "$work/apt.conf" install --download-only --no-install-recommends "${missing[@]}" >/dev/null
}

# write_launcher COMMAND: returns 1 if no package had the command. The launcher has no absolute path, so the checkout can be moved.
write_launcher() {
  local directory libraries
  libraries=lib/$(uname -m)-linux-gnu
  # Chromium's file in usr/bin is a script with absolute paths, so its binary in usr/lib comes first. It needs PulseAudio's library.
  for directory in "usr/lib/$1" usr/bin bin usr/sbin sbin; do
    [ -f "$system/$directory/$1" ] || continue
    install /dev/stdin "$system/launchers/$1" <<LAUNCHER
#!/bin/sh
launcher=\$(/bin/readlink -f "\$0")
system=\${launcher%/launchers/*}
export LD_LIBRARY_PATH="\$system/$libraries:\$system/usr/$libraries:\$system/usr/$libraries/pulseaudio"
exec "\$system/$directory/$1" "\$@"
LAUNCHER
    return 0
  done
  return 1
}

exit_unavailable() {
  echo "could not download: $*" >&2
  exit 2
}

command -v apt-get >/dev/null || exit_unavailable "${missing[@]}"
log_step "unpacking into artifacts/: ${missing[*]}"
download || exit_unavailable "${missing[@]}"
mkdir -p "$system/launchers" # "install -D" of Rust coreutils 0.8.0 would replace a symbolic link in the path with a directory.
# Some dependencies have setuid helpers, which must not lie around in a checkout without security updates.
shopt -s nullglob
for package in "$work"/archives/*.deb; do
  dpkg-deb --fsys-tarfile "$package" | tar -x --no-same-owner --no-same-permissions -C "$system"
done
unavailable=()
for entry; do
  [ -z "$(missing_packages "$entry")" ] || write_launcher "${entry#*:}" || unavailable+=("${entry#*:}")
done
[ ${#unavailable[@]} = 0 ] || exit_unavailable "${unavailable[@]}"
