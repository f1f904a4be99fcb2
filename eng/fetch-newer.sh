#!/usr/bin/env bash
# Unpacks etcd, Prometheus and VictoriaMetrics from newer Debian releases into artifacts/. It installs nothing and leaves the system's
# apt lists unchanged. The packages only require libc 2.34, so they run on Debian 12.
#   trixie -> artifacts/etcd-3.5
#   forky  -> artifacts/etcd-3.5-root    a release that restricts Status to the root role (3.5.28 to 3.5.31)
#   forky  -> artifacts/promtool-new     promtool from Prometheus 3, for the rule tests
#   forky  -> artifacts/prometheus-new   the Prometheus 3 server, for native histograms
#   forky  -> artifacts/victoria-metrics VictoriaMetrics and vmalert, for the rule tests
set -euo pipefail
. "$(dirname "$0")/lib.sh"

has_etcd_35() { [[ $("$1/usr/bin/etcd" --version 2>/dev/null) == "etcd Version: 3.5."* && -x $1/usr/bin/etcdctl ]]; }

missing_etcd=()
for pair in trixie:etcd-3.5 forky:etcd-3.5-root; do
  has_etcd_35 "$root/artifacts/${pair#*:}" || missing_etcd+=("$pair")
done
# Tools from forky, as PACKAGE:DIRECTORY:BINARY.
tools=()
for tool in promtool:promtool-new:promtool prometheus:prometheus-new:prometheus victoria-metrics:victoria-metrics:vmalert; do
  IFS=: read -r _ dir binary <<<"$tool"
  "$root/artifacts/$dir/usr/bin/$binary" --version >/dev/null 2>&1 || tools+=("$tool")
done
if [ ${#missing_etcd[@]} = 0 ] && [ ${#tools[@]} = 0 ]; then exit 0; fi

command -v apt-get >/dev/null || die "apt-get is required to fetch etcd 3.5; alternatively, unpack etcd and etcdctl into $root/artifacts/etcd-3.5/usr/bin"
# Use the mirror that apt already uses for this system's release.
codename=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
mirror=$(apt-get indextargets --format '$(RELEASE) $(SITE)' 'Created-By: Packages' | awk -v c="$codename" '$1 == c && !found { print $2; found = 1 }')
[ -n "$mirror" ] || die "no mirror for '$codename' found in the apt sources"
keyring=/usr/share/keyrings/debian-archive-keyring.gpg
[ -e $keyring ] || die "$keyring is missing; install debian-archive-keyring"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/sources.d" "$work/state/lists/partial" "$work/cache/archives/partial"
touch "$work/state/status"
cat >"$work/sources.d/newer.sources" <<S
Types: deb
URIs: $mirror
Suites: trixie forky
Components: main
Signed-By: $keyring
S
apt=(apt-get -qq
  -o Dir::Etc::sourcelist=/dev/null -o Dir::Etc::sourceparts="$work/sources.d"
  -o Dir::State="$work/state" -o Dir::State::status="$work/state/status" -o Dir::State::lists="$work/state/lists"
  -o Dir::Cache="$work/cache" -o APT::Sandbox::User=root -o Acquire::Retries=3)
log_step "fetching newer etcd, promtool and VictoriaMetrics from Debian"
"${apt[@]}" update
for pair in "${missing_etcd[@]}"; do
  release=${pair%%:*} target=$root/artifacts/${pair#*:}
  rm -rf "$work/$release"
  mkdir "$work/$release"
  (cd "$work/$release" && "${apt[@]}" download "etcd-server/$release" "etcd-client/$release" >download.log 2>&1 \
    && for package in ./*.deb; do dpkg -x "$package" unpacked; done) || { cat "$work/$release/download.log" >&2; die "$release has no etcd package for this architecture"; }
  has_etcd_35 "$work/$release/unpacked" || { [ "$release" = forky ] || die "trixie no longer has etcd 3.5"; log_step "$release no longer has etcd 3.5: $("$work/$release/unpacked/usr/bin/etcd" --version | sed -n 1p)"; continue; }
  mkdir -p "$root/artifacts"
  rm -rf "$target"
  mv "$work/$release/unpacked" "$target"
  "$target/usr/bin/etcd" --version | sed -n 1p
done

for tool in "${tools[@]}"; do
  IFS=: read -r package dir binary <<<"$tool"
  mkdir "$work/$dir"
  (cd "$work/$dir" && "${apt[@]}" download "$package/forky" && dpkg -x ./*.deb unpacked)
  rm -rf "${root:?}/artifacts/$dir"
  mkdir -p "$root/artifacts"
  mv "$work/$dir/unpacked" "$root/artifacts/$dir"
  "$root/artifacts/$dir/usr/bin/$binary" --version 2>&1 | awk 'NF && !seen++'
done
