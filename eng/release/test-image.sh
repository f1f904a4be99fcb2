#!/usr/bin/env bash
# Builds the image from the Dockerfile and runs it against a real etcd member with the restrictions from deploy/kubernetes.
# It needs no container registry: both base images are assembled from this system's compiler and SDK and from Debian's libraries.
# Requires root, Debian and podman.
#   ./eng/release/test-image.sh [amd64|arm64]     default: the host architecture; the other one is cross-compiled and runs under QEMU
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

host=$(dpkg --print-architecture)
architecture=${1:-$host}
case $architecture in
  amd64) machine=x86_64 ;;
  arm64) machine=aarch64 ;;
  *) die "usage: $0 [amd64|arm64]" ;;
esac
[ "$(id -u)" = 0 ] || die "root is required to start a container"
# Use a private mount namespace, so that all mounts disappear when the script exits.
[ -n "${IN_MOUNT_NAMESPACE:-}" ] || IN_MOUNT_NAMESPACE=1 exec unshare --mount "$0" "$@"

require_dotnet
command -v podman >/dev/null || die "install podman first; this script does not, because the package enables services"
install_packages curl:curl jq:jq runc:runc g++:gcc ca-certificates:update-ca-certificates
use_etcd
name=etcd-probe-exporter
version=$("$root/eng/release/version.sh")
revision=$(git -C "$root" rev-parse HEAD 2>/dev/null || echo unknown)
emulation=() program=()
if [ "$architecture" != "$host" ]; then
  # The stand-in build image mounts /usr read-only, so eng/publish.sh must find the cross compiler there.
  install_packages "gcc-${machine/_/-}-linux-gnu:$machine-linux-gnu-gcc" "libc6-dev-$architecture-cross:../$machine-linux-gnu/lib/crt1.o" \
    "qemu-user-static:qemu-$machine-static"
  # QEMU is the entry point, because registering it with binfmt_misc would affect the whole machine.
  emulation=(--volume "/usr/bin/qemu-$machine-static:/qemu:ro" --entrypoint /qemu) program=("/app/$name")
fi
work=$(mktemp -d)
mount -t tmpfs tmpfs "$work"
# Use private storage, so that existing images and containers are untouched and the stand-in base images do not leak.
# The script runs the health check itself instead of through a systemd timer. runc is used because crun rejects hybrid cgroup setups.
podman() {
  DISABLE_HC_SYSTEMD=true command podman --root "$work/images" --runroot "$work/run" --tmpdir "$work/state" --storage-driver overlay \
    --cgroup-manager cgroupfs --events-backend none --runtime runc "$@"
}
member=
cleanup() {
  podman rm --all --force --time 0 >/dev/null 2>&1 || true
  [ -z "$member" ] || { kill "$member"; wait; } 2>/dev/null || true
  cd /
  umount --recursive "$work"
  rmdir "$work"
}
trap cleanup EXIT

# The base image names from the Dockerfile.
mapfile -t bases < <(sed -nE 's/^FROM (--platform=[^ ]+ )?([^ ]+).*/\2/p' "$root/Dockerfile")

# Creates the user database of a base image. NuGet hangs without it.
create_accounts() {
  mkdir -p "$1/etc/ssl/certs" "$1/tmp" "$1/home/app"
  printf 'root:x:0:0:root:/root:/bin/bash\napp:x:1654:1654::/home/app:/bin/false\n' >"$1/etc/passwd"
  printf 'root:x:0:\napp:x:1654:\n' >"$1/etc/group"
}

log_step "creating the build base image (this system's /usr and SDK are mounted during the build)"
tree=$work/compiler
create_accounts "$tree"
mkdir -p "$tree"/{usr,dotnet,root}
for dir in bin lib lib64 sbin; do
  ln -s "usr/$dir" "$tree/$dir"
done
tar -C "$tree" -c . | podman import --change 'ENV PATH=/dotnet:/usr/bin' --change 'ENV DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true' \
  --change 'ENV DOTNET_GENERATE_ASPNET_CERTIFICATE=false' --change 'ENV DOTNET_NOLOGO=true' - "${bases[0]}"
sdk=$(dirname "$(readlink -f "$(command -v dotnet)")")
packages=$(dotnet nuget locals global-packages --list | sed 's/^global-packages: //')

log_step "creating the runtime base image (libraries, user and environment of runtime-deps)"
tree=$work/libraries
create_accounts "$tree"
"$root/eng/tools/unpack-libraries.sh" "$tree" "$architecture"
cat /usr/share/ca-certificates/mozilla/*.crt >"$tree/etc/ssl/certs/ca-certificates.crt"
tar -C "$tree" -c . | podman import --arch "$architecture" --change 'ENV APP_UID=1654' --change 'ENV ASPNETCORE_HTTP_PORTS=8080' \
  --change 'ENV DOTNET_RUNNING_IN_CONTAINER=true' --change 'ENV DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true' --change 'USER 1654' \
  - "${bases[1]}"

log_step "building for $architecture"
# The host's NuGet configuration is mounted for the build. Mounts do not become part of the image.
# podman 4.3 does not define the platform arguments for FROM.
podman build --pull=never --format docker --network host --platform "linux/$architecture" --tag "$name" --build-arg "REVISION=$revision" \
  --build-arg "BUILDPLATFORM=linux/$host" --build-arg "TARGETPLATFORM=linux/$architecture" \
  --volume /usr:/usr:ro --volume "$sdk:/dotnet:ro" --volume "$packages:/root/.nuget/packages:O" \
  --volume "$HOME/.nuget/NuGet:/root/.nuget/NuGet:ro" \
  --volume "${SSL_CERT_FILE:-/etc/ssl/certs/ca-certificates.crt}:/etc/ssl/certs/ca-certificates.crt:ro" "$root"
podman image inspect --format '{{.Size}}' "$name" | awk '{ printf "image size: %d MB\n", $1 / 1000000 }'
label() { podman image inspect --format "{{index .Labels \"org.opencontainers.image.$1\"}}" "$name"; }
metadata="$(podman image inspect --format '{{.Architecture}}' "$name") $(label version) $(label revision)"
[ "$metadata" = "$architecture $version $revision" ] || die "the image has the wrong architecture, version or revision: $metadata"

log_step "running with the restrictions from deploy/kubernetes"
printf 'clusters:\n  - { name: prod, endpoints: ["127.0.0.1:2379"], probe: { interval: 1s } }\n' >"$work/clusters.yml"
chmod 644 "$work/clusters.yml"
memory=$(sed -n 's/.*limits: { memory: \([0-9]*[MG]\)i }.*/\1/p' "$root/deploy/kubernetes/deployment/deployment.yaml")
# The etcd member joins the container's network namespace. A non-default port verifies that the health check finds it without flags.
web=9379
# podman's default ulimits are higher than some root users may set, so use lower ones.
podman run --detach --name exporter --network none --read-only --read-only-tmpfs=false --cap-drop all --security-opt no-new-privileges \
  --memory "$memory" --pids-limit 100 --ulimit nofile=4096 --ulimit nproc=4096 \
  --volume "$work/clusters.yml:/config/clusters.yml:ro" "${emulation[@]}" \
  "$name" "${program[@]}" --config.file /config/clusters.yml --web.listen-address ":$web" >/dev/null
process=$(podman inspect --format '{{.State.Pid}}' exporter)
[ "$process" != 0 ] || { podman logs exporter >&2; die "the container exited immediately"; }
in_container_network=(nsenter --net --target "$process")
# eventually COMMAND...: retries COMMAND for up to a minute, then prints the logs and fails.
eventually() {
  local end=$((SECONDS + 60))
  until "$@"; do
    [ $SECONDS -lt $end ] || { tail -n 20 "$work/etcd.log" >&2; podman logs exporter >&2; die "timed out after 60s: $*"; }
    sleep 0.2
  done
}
has_metric() { "${in_container_network[@]}" curl -s "http://127.0.0.1:$web/metrics" | grep "^$1\$" >/dev/null; }
is_healthy() {
  if [ "$architecture" = "$host" ]; then
    podman healthcheck run exporter
  else
    podman exec exporter /qemu "${program[@]}" healthcheck --web.listen-address ":$web"
  fi
}

status=$(cat "/proc/$process/status")
for restriction in $'Uid:\t1654' $'CapPrm:\t0000000000000000' $'CapBnd:\t0000000000000000' $'NoNewPrivs:\t1' $'Seccomp:\t2'; do
  [[ $status == *"$restriction"* ]] || die "the container is missing a restriction: $restriction"
done
grep -E '^[^ ]+ / [^ ]+ ro,' "/proc/$process/mounts" >/dev/null || die "the container's root file system is writable"
podman cp exporter:/app/THIRD-PARTY-NOTICES "$work"
"$root/eng/release/check-notices.sh" "$work/THIRD-PARTY-NOTICES" "$architecture"

ETCD_UNSUPPORTED_ARCH=$host "${in_container_network[@]}" etcd --data-dir "$work/etcd" --logger zap --log-outputs stderr 2>"$work/etcd.log" &
member=$!
eventually has_metric 'etcd_probe_cluster_writable{.*} 1'
has_metric "etcd_probe_exporter_build_info{version=\"$version\",revision=\"$revision\".*} 1" \
  || die "the binary's version differs from the image's"
eventually "${in_container_network[@]}" curl -sf -o /dev/null "http://127.0.0.1:$web/-/ready"
is_healthy || die "the image's health check failed"
podman stats --no-stream --format 'memory usage: {{.MemUsage}}' exporter

log_step "stopping etcd: the exporter must report the outage and stay healthy"
kill "$member"
wait "$member" || true
member=
eventually has_metric 'etcd_probe_cluster_writable{.*} 0'
is_healthy || die "the health check failed during an etcd outage, which would restart the exporter"

podman stop --time 20 exporter >/dev/null
code=$(podman inspect --format '{{.State.ExitCode}}' exporter)
[ "$code" = 0 ] || { podman logs exporter >&2; die "the container exited with code $code on shutdown"; }
log_step "image test passed for $architecture"
