# Part of eng/demo.sh: obtains the programs that the demo runs.
# shellcheck shell=bash disable=SC2034,SC2154 # The parts share the variables of the demo.

# download COMMAND...: runs a command that exits with code 2 if its download is unavailable. The caller then looks on PATH.
download() {
  with_progress downloading "$@" || [ $? = 2 ] || exit 1
}

# require_version PROGRAM MINIMUM: stops the demo unless PATH has that version of the program, or a later one.
require_version() {
  local version
  version=$("$1" --version 2>/dev/null | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p) || true
  if ! printf '%s\n' "$2" "$version" | sort --version-sort --check=quiet; then
    die "$1 could not be downloaded; put $1 $2 or later on PATH"
  fi
  log_step "using $1 $version"
}

# Sets $alertmanager to its command, or to nothing if there is none.
obtain_tools() {
  local packages=(curl:curl) missing
  [[ $fault != *-disk* ]] || packages+=(strace:strace)
  [ -z "$prometheus" ] || packages+=(jq:jq perl-base:perl)
  download "$root/eng/tools/unpack-packages.sh" "${packages[@]}"
  mapfile -t missing < <(missing_packages "${packages[@]}" util-linux:setsid)
  [ ${#missing[@]} = 0 ] || die "install these packages, and run the demo again: ${missing[*]}"

  download use_etcd
  require_version etcd 3.5
  [ -n "$prometheus" ] || return 0

  download "$root/eng/tools/fetch-tools.sh" prometheus
  require_version prometheus 2.42
  download "$root/eng/tools/fetch-alertmanager.sh"
  alertmanager=$(type -P prometheus-alertmanager || type -P alertmanager || true)
}
