#!/usr/bin/env bash
# The steps of .github/workflows/release.yml, in order. The artifacts are in the directory packages.
#   ./eng/release/release.sh check TAG    checks that TAG names the version, and that the changelog has a section for it
#   ./eng/release/release.sh build        builds and tests the packages; requires root and Debian 12
#   ./eng/release/release.sh push         builds the image, pushes it and the chart, and prints their names and digests as KEY=VALUE lines
#   ./eng/release/release.sh publish      creates the GitHub release, and pushes the .NET tool to nuget.org if NUGET_API_KEY is set
# build and push need REGISTRY, as in ghcr.io/OWNER. push also needs podman, helm, REGISTRY_USER and REGISTRY_PASSWORD. publish needs gh.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

cd "$root"
name=etcd-probe-exporter
version=$(eng/release/version.sh)
[ -z "${REGISTRY:-}" ] || export REGISTRY=${REGISTRY,,} # A GitHub account name can have capital letters, but an image name cannot.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

release_notes() { awk -v heading="## $version" '/^## / { inside = ($0 == heading); next } inside' CHANGELOG.md; }

check() {
  [ "$1" = "v$version" ] || die "the tag is $1, but Directory.Build.props has the version $version, which needs the tag v$version"
  [[ $(release_notes) == *[![:space:]]* ]] || die "CHANGELOG.md has no section with the heading '## $version'"
}

build() {
  : "${REGISTRY:?}"
  require_dotnet
  # This verifies the hashes of the NuGet packages, which the builds then take from the cache.
  dotnet restore EtcdProbeExporter.sln --locked-mode -v quiet
  eng/package.sh
  eng/release/test-packages.sh packages
}

push() {
  local image=${REGISTRY:?}/$name chart=$REGISTRY/charts/$name host architecture chart_digest source=()
  host=$(dpkg --print-architecture)
  [ -z "${GITHUB_REPOSITORY:-}" ] || source=(--label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY")
  exec 3>&1 >&2 # Only the results go to stdout.
  (cd packages && sha256sum --check --quiet sha256sums.txt)
  # podman and helm read the same format.
  export REGISTRY_AUTH_FILE=$work/auth.json HELM_REGISTRY_CONFIG=$work/auth.json
  podman login --username "${REGISTRY_USER:?}" --password-stdin "${REGISTRY%%/*}" <<<"${REGISTRY_PASSWORD:?}"

  for architecture in amd64 arm64; do
    log_step "building the image for $architecture"
    # The OCI format has no health check. podman 4.3 does not define the platform arguments for FROM.
    podman build --format docker --platform "linux/$architecture" --build-arg "REVISION=$(git rev-parse HEAD)" "${source[@]}" \
      --build-arg "BUILDPLATFORM=linux/$host" --build-arg "TARGETPLATFORM=linux/$architecture" \
      --build-arg "TARGETARCH=$architecture" --tag "$image:$version-$architecture" .
    [ "$(podman image inspect --format '{{.Architecture}}' "$image:$version-$architecture")" = $architecture ] \
      || die "the image for $architecture has another architecture"
  done
  # eng/release/test-image.sh uses stand-ins for the base images, so this is the first run on the real one.
  podman run --rm --network none "$image:$version-$host" --version | grep -F "$name $version (" \
    || die "the image does not report the version $version"

  log_step "pushing the image and the chart"
  podman manifest create "$image:$version"
  for architecture in amd64 arm64; do
    podman manifest add "$image:$version" "containers-storage:$image:$version-$architecture"
  done
  podman manifest push --all --format v2s2 --digestfile "$work/digest" "$image:$version" "docker://$image:$version"
  chart_digest=$(helm push "packages/$name-$version.tgz" "oci://${chart%/*}" 2>&1 | tee "$work/helm.log" \
    | sed -n 's/^Digest: //p' | grep .) || die "could not push the chart: $(cat "$work/helm.log")"
  printf '%s\n' "image=$image" "image_digest=$(cat "$work/digest")" "chart=$chart" "chart_digest=$chart_digest" >&3
}

publish() {
  local prerelease=false files
  [[ $version != *-* ]] || prerelease=true
  # Relative links do not work on a release page.
  release_notes | BASE=${GITHUB_SERVER_URL:?}/${GITHUB_REPOSITORY:?}/blob/v$version perl -pe 's{\]\((?!\w+:|#)}{]($ENV{BASE}/}g' \
    >"$work/notes.md"
  mapfile -t files < <(awk '{ print "packages/" $2 }' packages/sha256sums.txt)
  if [ -n "${NUGET_API_KEY:-}" ]; then
    dotnet nuget push "packages/$name.$version.nupkg" --source https://api.nuget.org/v3/index.json --api-key "$NUGET_API_KEY" \
      --skip-duplicate
  else
    log_step "NUGET_API_KEY is not set, so the .NET tool is only attached to the release"
  fi
  # This step cannot be repeated, so it comes last, and the job can be rerun after any earlier failure.
  gh release create "v$version" --repo "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" --verify-tag --title "$version" \
    --notes-file "$work/notes.md" --prerelease=$prerelease "${files[@]}" packages/sha256sums.txt
}

case "$# ${1:-}" in
  "2 check" | "1 build" | "1 push" | "1 publish") "$@" ;;
  *) die "usage: $0 check TAG | build | push | publish" ;;
esac
