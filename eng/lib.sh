# Helper functions for the scripts in eng/. Source this file instead of running it.
# shellcheck shell=bash

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

log_step() { printf '==> %s\n' "$*"; }

warn() { printf 'warning: %s\n' "$*" >&2; }

die() { printf 'error: %s\n' "$*" >&2; exit 1; }

# with_progress ACTIVITY COMMAND...: runs COMMAND, and prints a line to stderr every 15 seconds, so that a quiet one does not look hung.
with_progress() {
  local activity=$1 reporter code=0
  shift
  (
    started=$SECONDS due=15
    # Background jobs ignore Ctrl+C, so this one ends when its script does.
    while sleep 1 && kill -0 $$ 2>/dev/null; do
      if ((SECONDS - started >= due)); then
        printf '    still %s (%ds)\n' "$activity" "$due"
        due=$((due + 15))
      fi
    done
  ) >&2 &
  reporter=$!
  "$@" || code=$?
  kill "$reporter" 2>/dev/null || true
  return "$code"
}

can_become_root() { [ "$(id -u)" = 0 ] || { command -v sudo >/dev/null && { sudo -n true 2>/dev/null || sudo -v; }; }; }

as_root() {
  if [ "$(id -u)" = 0 ]; then
    "$@"
  elif command -v sudo >/dev/null; then
    sudo "$@"
  else
    die "cannot run '$*': root or sudo is required"
  fi
}

apt_install() {
  as_root apt-get update -qq && as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
} 2>&1

# missing_packages PACKAGE:COMMAND...: prints each PACKAGE whose COMMAND is missing.
missing_packages() {
  local entry
  for entry in "$@"; do
    type -P "${entry#*:}" >/dev/null || [ -e "/usr/sbin/${entry#*:}" ] || echo "${entry%%:*}"
  done
}

# install_packages PACKAGE:COMMAND...: installs each PACKAGE whose COMMAND is missing. Returns 1, with a warning, if this user or this
# system cannot install packages. Use it only for what cannot run from artifacts/, such as a compiler. Never name a package that brings
# a service or a user, because Debian enables a service when it installs one.
install_packages() {
  local missing output
  mapfile -t missing < <(missing_packages "$@")
  [ ${#missing[@]} -gt 0 ] || return 0
  log_step "installing these packages on this system: ${missing[*]}"
  if ! command -v apt-get >/dev/null || ! can_become_root; then
    warn "cannot install these packages without apt-get and root or sudo: ${missing[*]}"
    return 1
  fi
  if ! output=$(with_progress "installing packages" apt_install "${missing[@]}"); then
    printf '%s\n' "$output" >&2
    die "could not install ${missing[*]}"
  fi
}

# The downloaded tools come first on PATH, because their versions are the tested ones. The test harness has the same list (Tools.cs).
# The distribution's unpacked tools come last, because they only stand in for missing ones.
kubernetes=$root/artifacts/kubernetes
PATH=$kubernetes/bin:$root/artifacts/prometheus/usr/bin:$root/artifacts/alertmanager/bin:$PATH:$root/artifacts/system/launchers

# use_etcd: puts etcd 3.5 first on PATH. Returns the exit code of eng/tools/fetch-tools.sh.
use_etcd() {
  PATH=$root/artifacts/etcd-3.5/usr/bin:$PATH
  "$root/eng/tools/fetch-tools.sh" etcd-3.5
}

# require_linux: call it first. macOS has Bash 3.2, which can load this file, but fails on the others with obscure errors.
require_linux() {
  [ "$(uname -s)" = Linux ] || die "$0 requires Linux, but this system is $(uname -s); run it in a Debian or Ubuntu virtual machine"
}

require_dotnet() {
  command -v dotnet >/dev/null || die "the .NET SDK is not on PATH: see https://dotnet.microsoft.com/download"
  export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1
}

# use_current_dotnet DIR: retargets a checkout of another revision, so that building it needs only this revision's SDK and runtime.
use_current_dotnet() {
  local framework
  cp "$root/global.json" "$1"
  framework=$(grep '<TargetFramework>' "$root/Directory.Build.props")
  sed -i "s|.*<TargetFramework>.*|$framework|" "$1/Directory.Build.props"
}

# require_commit COMMIT: fails unless this copy of the repository has COMMIT.
require_commit() {
  git -C "$root" cat-file -e "$1^{commit}" 2>/dev/null \
    || die "this copy lacks commit $1; fetch the history, or correct eng/release/releases.txt (see 'Git history' in docs/testing.md)"
}

# read_previous_release: sets old_version and old_revision.
read_previous_release() {
  # shellcheck disable=SC2034 # The caller uses old_version.
  read -r old_version old_revision < <(grep '^[0-9]' "$root/eng/release/releases.txt" | tr -d '\r')
  require_commit "$old_revision"
}

# free_port PREFERRED: prints the first unused port from PREFERRED, in steps of 10. Callers stay below the ephemeral range (32768).
free_port() {
  local port=$1
  while (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do
    port=$((port + 10))
  done
  echo "$port"
}
