#!/usr/bin/env bash
# Unpacks this distribution's builds of the libraries that the native binary loads, for any architecture, into DIR.
#   ./eng/tools/unpack-libraries.sh DIR amd64|arm64
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

[ $# = 2 ] || die "usage: $0 DIR amd64|arm64"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Use private apt lists, so that the system's architectures stay unchanged.
mkdir -p "$1" "$work/lists/partial" "$work/archives/partial"
apt=(apt-get -qq -o APT::Architecture="$2" -o APT::Architectures="$2" -o APT::Sandbox::User=root
  -o Dir::State="$work" -o Dir::State::status=/dev/null -o Dir::Cache="$work")
"${apt[@]}" update
(cd "$work" && "${apt[@]}" download libc6 libgcc-s1 libssl3)
for package in "$work"/*.deb; do
  dpkg-deb --extract "$package" "$1"
done
