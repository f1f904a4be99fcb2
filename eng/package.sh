#!/usr/bin/env bash
# Builds the release artifacts and their checksums: Debian packages, binary archives, .NET tool, Helm chart, rules, Kubernetes manifests
# and the SBOM.
#   ./eng/package.sh [DIR [deb|archive|tool|chart|rules|kubernetes|sbom]... [amd64|arm64]...]
# DIR defaults to packages in the repository. With no kind, builds every kind for both architectures. With a kind, the default is the
# host architecture. If REGISTRY is set, as in registry.example.com/team, the chart and the manifests pull the image from there.
# Each native binary takes two to three minutes. One built on Ubuntu 24.04 needs a newer glibc than the releases, which use Debian 12.
# The SBOM covers the NuGet packages and the .NET runtime, but not the base image.
# Debian requires a maintainer's address. DEBEMAIL sets it, and the default is a reserved name that receives no mail (RFC 2606).
set -euo pipefail
. "$(dirname "$0")/lib.sh"

usage() { sed -n '4s/^# */usage: /p' "$0" >&2; exit 2; }
[[ ${1:-} != -* ]] || usage
output_dir=${1:-$root/packages} kinds='' architectures=''
for argument in "${@:2}"; do
  case $argument in
    deb | archive | tool | chart | rules | kubernetes | sbom) kinds="$kinds $argument" ;;
    amd64 | arm64) architectures="$architectures $argument" ;;
    *) echo "error: unknown package kind or architecture '$argument'" >&2; usage ;;
  esac
done
require_dotnet
install_packages binutils:readelf dpkg:dpkg-deb
if [ -z "$architectures" ]; then
  architectures=$(dpkg --print-architecture)
  [ -n "$kinds" ] || architectures="amd64 arm64"
fi
wants() { [[ -z $kinds || "$kinds " == *" $1 "* ]]; }
mkdir -p "$output_dir"
out=$(cd "$output_dir" && pwd)
name=etcd-probe-exporter
version=$("$root/eng/release/version.sh")
# Makes the build reproducible. dpkg-deb also reads this variable (reproducible-builds.org).
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$root" log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# report_artifact FILE: prints the name and size of a finished artifact.
report_artifact() { log_step "built $1, $(($(stat -c %s "$out/$1") / 1024)) KiB"; }

# archive NAME [FILE]: archives the directory $work/NAME as FILE.
archive() {
  local file=${2:-$1.tar.gz}
  tar --create --directory "$work" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --mode=u+rwX,go+rX,go-w "$1" | gzip -9n >"$out/$file"
  report_artifact "$file"
}

# remove_dead_links DIR: in the Markdown files under DIR, turns links to files that are not packaged into plain text.
remove_dead_links() {
  (cd "$1" && find . -name '*.md' -print0 | xargs -0 perl -0777 -i -pe '
    use File::Basename;
    s{(?<!!)\[([^\]]*)\]\((?!\w+:|#)([^)#\s]+)(#[^)]*)?\)}{-e dirname($ARGV) . "/$2" ? $& : $1}ge')
}

# copy_docs DIR: copies the license and the documentation into DIR.
copy_docs() {
  cp "$root"/{LICENSE,README.md,CHANGELOG.md,SECURITY.md} "$1"
  cp -r "$root/docs" "$1/docs"
}

# debian_package DIR ARCHITECTURE: builds a Debian package with a systemd service from the files that eng/publish.sh wrote to DIR.
debian_package() {
  local tree=$work/debian-$2 from=$root/deploy/debian libc script
  install -D "$1/$name" "$tree/usr/bin/$name"
  install -D -m 644 "$from/$name.service" "$tree/usr/lib/systemd/system/$name.service"
  install -D -m 644 "$from/$name.default" "$tree/etc/default/$name"
  install -D -m 644 "$from/clusters.yml" "$tree/etc/$name/clusters.yml"
  install -D -m 644 "$from/$name.bash" "$tree/usr/share/bash-completion/completions/$name"
  install -D -m 644 "$root/rules/etcd-functions.sh" "$tree/usr/share/$name/etcd-functions.sh"
  install -D -m 644 "$from/lintian-overrides" "$tree/usr/share/lintian/overrides/$name"
  install -D -m 644 "$from/copyright" "$tree/usr/share/doc/$name/copyright"
  install -m 644 "$1/THIRD-PARTY-NOTICES" "$tree/usr/share/doc/$name"
  install -d "$tree/usr/share/man/man1" "$tree/DEBIAN"
  gzip -9n <"$from/$name.1" >"$tree/usr/share/man/man1/$name.1.gz"
  gzip -9n <"$root/CHANGELOG.md" >"$tree/usr/share/doc/$name/changelog.gz"
  for script in postinst prerm postrm; do
    install "$from/$script" "$tree/DEBIAN/$script"
  done
  (cd "$tree" && find etc -type f -printf '/%p\n' | sort) >"$tree/DEBIAN/conffiles"
  (cd "$tree" && find usr -type f -print0 | sort -z | xargs -0 md5sum) >"$tree/DEBIAN/md5sums"
  # Depend on the newest glibc symbol version that the binary uses. OpenSSL is loaded at run time.
  libc=$(readelf --version-info "$1/$name" | sed -n 's/.* GLIBC_\(2\.[0-9]*\).*/\1/p' | sort -uV | tail -n 1)
  cat >"$tree/DEBIAN/control" <<C
Package: $name
Version: ${version/-/\~}
Architecture: $2
Maintainer: The EtcdProbeExporter authors <${DEBEMAIL:-noreply@$name.invalid}>
Installed-Size: $(du -sk --apparent-size "$tree" | cut -f 1)
Depends: adduser, libc6 (>= $libc), libssl3
Recommends: ca-certificates
Section: net
Priority: optional
Description: Prometheus exporter that probes etcd with writes and reads
 Checks every few seconds that each etcd endpoint and the cluster as a whole
 accept writes and serve reads. Includes alert rules, runbooks and dashboards.
C
  # Use xz, which older dpkg versions can read, regardless of the local default.
  dpkg-deb --root-owner-group -Zxz --build "$tree" "$out/${name}_${version}_$2.deb" >/dev/null
  report_artifact "${name}_${version}_$2.deb"
}

# binary_archive NAME: adds the service files, rules and documentation to $work/NAME, which eng/publish.sh wrote, and archives it.
binary_archive() {
  local tree=$work/$1 from=$root/deploy/debian
  mkdir -p "$tree/service"
  # A manually installed binary belongs in /usr/local/bin.
  sed "s|/usr/bin/$name|/usr/local/bin/$name|" "$from/$name.service" >"$tree/service/$name.service"
  cp "$from/$name.default" "$from/clusters.yml" "$tree/service"
  cp "$from/$name.1" "$tree"
  cp "$from/$name.bash" "$tree"
  cp -r "$work/rules" "$tree/rules"
  copy_docs "$tree"
  remove_dead_links "$tree"
  archive "$1"
}

# sbom: prints a CycloneDX document with the NuGet packages that ship in the .NET tool and the native binaries, and with the .NET runtime
# that the native binaries contain. A scanner cannot find either in a native binary.
sbom() {
  local runtime
  runtime=$(dotnet msbuild "$root/src/EtcdProbeExporter" -getProperty:BundledNETCoreAppPackageVersion)
  unzip -p "$work/tool/$name.$version.nupkg" "*/$name.deps.json" | jq --arg name "$name" --arg version "$version" --arg runtime "$runtime" '
    def component: split("/") as [$id, $release] | { type: "library", name: $id, version: $release, purl: "pkg:nuget/\($id)@\($release)" };
    {
      bomFormat: "CycloneDX", specVersion: "1.5", version: 1,
      metadata: { component: { type: "application", name: $name, version: $version, licenses: [{ license: { id: "Apache-2.0" } }] } },
      components: [
        (.libraries | to_entries[] | select(.value.type == "package") | .key | component),
        ("Microsoft.\("NETCore", "AspNetCore").App.Runtime.linux-\("x64", "arm64")/\($runtime)" | component | .type = "framework")
      ]
    }'
}

# The same files that the rules subcommand writes. The rule tests are not shipped.
cp -rL "$root/rules" "$work/rules"
rm -r "$work/rules/tests"

if wants rules; then
  mkdir "$work/$name-$version.rules"
  cp -r "$work/rules" "$work/$name-$version.rules/rules"
  remove_dead_links "$work/$name-$version.rules"
  archive "$name-$version.rules"
fi
if wants kubernetes; then
  cp -rL "$root/deploy/kubernetes" "$work/$name-$version.kubernetes"
  # The archive has no grafana directory, so its dashboards component reads the files that cp has copied in place of the links.
  sed 's|\[dashboards/|[|' "$root/grafana/kustomization.yaml" >"$work/$name-$version.kubernetes/dashboards/kustomization.yaml"
  [ -z "${REGISTRY:-}" ] || find "$work/$name-$version.kubernetes" -name '*.yaml' \
    -exec sed -i "s|registry\.example\.com/\([^ ]*\).*|$REGISTRY/\1|" {} +
  archive "$name-$version.kubernetes"
fi
if wants chart; then
  # The same files that "helm package" includes.
  cp -r "$root/deploy/helm/$name" "$work/$name"
  sed -i "s|^  registry: \"\"$|  registry: \"${REGISTRY:-}\"|" "$work/$name/values.yaml"
  archive "$name" "$name-$version.tgz"
fi

if wants deb || wants archive; then
  for architecture in $architectures; do
    log_step "building the native binary for $architecture (2 to 3 minutes)"
    archive_name=$name-$version.linux-$architecture
    "$root/eng/publish.sh" "$work/$archive_name" "$architecture"
    ! wants deb || debian_package "$work/$archive_name" "$architecture"
    ! wants archive || binary_archive "$archive_name"
  done
fi

if wants tool || wants sbom; then
  log_step "packing the .NET tool (about 30 seconds)"
  dotnet pack "$root/src/EtcdProbeExporter" -c Release -p:RunAnalyzers=false -o "$work/tool" --artifacts-path "$work/pack" -v quiet
fi
if wants tool; then
  cp "$work/tool/$name.$version.nupkg" "$out"
  report_artifact "$name.$version.nupkg"
fi
if wants sbom; then
  install_packages jq:jq unzip:unzip
  sbom >"$out/$name-$version.cdx.json"
  report_artifact "$name-$version.cdx.json"
fi

(cd "$out" && sha256sum "$name"*"$version"* >sha256sums.txt && cat sha256sums.txt)
