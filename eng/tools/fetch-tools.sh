#!/usr/bin/env bash
# Downloads the named tools of tools.txt, verifies them and unpacks their binaries into artifacts/. Tools that are current are kept.
#   ./eng/tools/fetch-tools.sh TOOL...
# Exits with code 2 if a tool is unavailable, after fetching the others, and with code 1 on any other error, such as a wrong checksum.
# DEBIAN_MIRROR replaces http://deb.debian.org/debian.
set -Eeuo pipefail
. "$(dirname "$0")/../lib.sh"
trap 'exit 1' ERR # tar also exits with code 2.

[ $# -gt 0 ] || die "usage: $0 TOOL..."
manifest=$root/eng/tools/tools.txt
architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

sha256() { sha256sum <"$1" | cut -d ' ' -f 1; }

# download URL FILE
download() { curl --fail --silent --show-error --location --retry 2 --connect-timeout 15 --speed-time 60 --output "$2" "$1"; }

# download_conda URL FILE: prefers micromamba if it is installed, because it applies the user's proxy and mirror settings.
download_conda() {
  command -v micromamba >/dev/null || { download "$@"; return; }
  CONDA_PKGS_DIRS=$work/pkgs micromamba create -q -y -r "$work/mamba" -p "$work/env" --no-deps --download-only "$1" >/dev/null \
    && find "$work/pkgs" -name "${1##*/}" -exec mv {} "$2" \; && [ -f "$2" ]
}

# download_debian SUITE PACKAGE FILE: downloads the suite's current version. apt gets its own sources, key and state, so this works
# on Ubuntu and without root, and the system's package lists stay unchanged.
download_debian() {
  local apt=$work/$1
  if [ ! -d "$apt" ]; then
    mkdir -p "$apt"/{lists/partial,archives/partial,sources,download}
    cp "$root/eng/tools/debian-archive-key.asc" "$apt/key.asc"
    echo "deb [arch=$architecture target=Packages signed-by=$apt/key.asc] ${DEBIAN_MIRROR:-http://deb.debian.org/debian} $1 main" \
      >"$apt/sources/debian.list"
    cat >"$apt/apt.conf" <<CONF
Dir::Etc { sourcelist "/dev/null"; sourceparts "$apt/sources"; };
Dir::State { lists "$apt/lists"; status "/dev/null"; };
Dir::Cache "$apt";
APT { Architectures { "$architecture"; }; Sandbox::User "root"; };
Acquire { Retries "2"; GzipIndexes "false"; };
#clear APT::Update;
CONF
    apt-get -qq -c "$apt/apt.conf" --error-on=any update || return
  fi
  (cd "$apt/download" && apt-get -qq -c "$apt/apt.conf" download "$2/$1" && mv ./*.deb "$3")
}

# obtain SOURCE SHA256 URL FILE: downloads and verifies a file. Returns an error if the file is unavailable, and clears
# $pin if it substitutes another version.
obtain() {
  local source=$1 expected=$2 url=$3 file=$4 name=${3##*/}
  case $source in
    upstream) download "$url" "$file" || return ;;
    conda-forge) download_conda "$url" "$file" || return ;;
    *)
      # snapshot.debian.org is slow and rate limited, so use it only if the mirror does not have the pinned package.
      if download_debian "$source" "${name%%_*}" "$file.current" && [ "$(sha256 "$file.current")" = "$expected" ]; then
        mv "$file.current" "$file"
      elif ! download "$url" "$file"; then
        [ -f "$file.current" ] || return
        mv "$file.current" "$file"
        warn "$name is unavailable; using version $(dpkg-deb --field "$file" Version) from $source, verified by Debian's signature"
        pin='' # The next run tries the pinned package again.
        return 0
      fi ;;
  esac
  if [[ ! $expected =~ ^[0-9a-f]{64}$ ]]; then
    download "${url%/*}/$expected" "$file.sums" || return
    expected=$(awk -v name="$name" '$2 == name { print $1 }' "$file.sums")
  fi
  [ "$(sha256 "$file")" = "$expected" ] || die "$url has SHA-256 $(sha256 "$file"), expected '$expected'"
}

# unpack FILE DIRECTORY BINARY...: extracts the binaries of a package or an archive into DIRECTORY. Of a Debian package, it also extracts
# the other files, into DIRECTORY/package.
unpack() {
  local file=$1 directory=$2
  shift 2
  case $file in
    *.deb)
      dpkg-deb --extract "$file" "$directory/package"
      mv "$directory"/package/usr/bin/* "$directory" ;;
    *.conda) unzip -p "$file" 'pkg-*.tar.zst' | tar -x --zstd -C "$directory" --strip-components=1 "${@/#/bin/}" ;;
    *.tar.gz) tar -xzf "$file" -C "$directory" --strip-components=1 --wildcards "${@/#/*/}" ;;
    *) mv "$file" "$directory/$1" ;;
  esac
}

# is_current DIRECTORY PIN BINARY...: returns whether the binaries exist and came from this line of the manifest.
is_current() {
  local binary
  for binary in "${@:3}"; do
    [[ -x $1/$binary && -f $1/.$binary.pin && $(<"$1/.$binary.pin") == "$2" ]] || return 1
  done
}

unavailable=()
for tool; do
  awk -v tool="$tool" '$1 == tool { found = 1 } END { exit !found }' "$manifest" || die "$tool is not listed in eng/tools/tools.txt"
  mapfile -t lines < <(awk -v tool="$tool" -v architecture="$architecture" '$1 == tool && $2 == architecture' "$manifest")
  [ ${#lines[@]} -gt 0 ] || unavailable+=("$tool (no $architecture build is pinned)")
  for line in "${lines[@]}"; do
    read -r _ _ directory names source checksum url <<<"$line"
    IFS=, read -ra binaries <<<"$names"
    directory=$root/artifacts/$directory file=$work/${url##*/} pin="$checksum $url"
    if is_current "$directory" "$pin" "${binaries[@]}"; then continue; fi
    packages=(curl:curl)
    [[ $url != *.conda ]] || packages+=(unzip:unzip zstd:zstd)
    [[ $url != *.deb ]] || packages+=(dpkg:dpkg-deb)
    "$root/eng/tools/unpack-packages.sh" "${packages[@]}" || { unavailable+=("$tool"); break; }
    log_step "fetching ${url##*/}"
    obtain "$source" "$checksum" "$url" "$file" || { unavailable+=("$tool"); break; }
    unpacked=$(mktemp -d -p "$work")
    unpack "$file" "$unpacked" "${binaries[@]}"
    if [ -d "$unpacked/package/usr/share/prometheus" ]; then
      # Debian builds Alertmanager without its embedded templates.
      mkdir -p "${directory%/bin}/share"
      cp -a "$unpacked/package/usr/share/prometheus" "${directory%/bin}/share/"
    fi
    mkdir -p "$directory" # "install -D" of Rust coreutils 0.8.0 would replace a symbolic link in the path with a directory.
    for binary in "${binaries[@]}"; do
      install "$unpacked/$binary" "$directory/$binary"
      echo "$pin" >"$directory/.$binary.pin"
    done
    rm -rf "$file" "$unpacked"
  done
done
[ ${#unavailable[@]} = 0 ] || { echo "could not download: ${unavailable[*]}" >&2; exit 2; }
