#!/usr/bin/env bash
# Installs, runs, upgrades and removes the packages from eng/package.sh, probing a real etcd member with each. The binary archive and the
# Debian package are installed in a temporary overlay of this system without .NET or the checkout. A real Prometheus scrapes them with
# TLS and basic auth. Requires root and Debian.
#   ./eng/test-packages.sh [DIR]     test the packages in DIR (default: build them first)
set -euo pipefail
. "$(dirname "$0")/lib.sh"

[ "$(id -u)" = 0 ] || die "root is required to install the Debian package into a chroot"
# Use a private mount namespace, so that all mounts disappear when the script exits.
[ -n "${IN_MOUNT_NAMESPACE:-}" ] || IN_MOUNT_NAMESPACE=1 exec unshare --mount "$0" "$@"

require_dotnet
install_packages etcd-server:etcd curl:curl adduser:adduser util-linux:setpriv prometheus:prometheus kubernetes-client:kubectl zip:zip unzip:unzip \
  openssl:openssl apache2-utils:htpasswd
name=etcd-probe-exporter
work=$(mktemp -d)
mount -t tmpfs tmpfs "$work"
pids=()
cleanup() {
  [ ${#pids[@]} = 0 ] || { kill "${pids[@]}"; wait; } 2>/dev/null || true
  cd /
  umount --recursive "$work"
  rmdir "$work"
}
trap cleanup EXIT

if [ $# = 0 ]; then
  packages=$work/packages
  "$root/eng/package.sh" "$packages"
else
  packages=$(cd "$1" && pwd)
fi
cd "$work"

log_step "checksums"
(cd "$packages" && sha256sum --check --quiet sha256sums.txt)

client=$(free_port 12379) peer=$(free_port 12479) web=$(free_port 10379) prometheus=$(free_port 19090)
ETCD_UNSUPPORTED_ARCH=$(dpkg --print-architecture) etcd --data-dir "$work/etcd" --logger zap --log-outputs stderr \
  --listen-client-urls "http://127.0.0.1:$client" --advertise-client-urls "http://127.0.0.1:$client" \
  --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" \
  --initial-cluster "default=http://127.0.0.1:$peer" 2>"$work/etcd.log" &
pids+=("$!")
# eventually LOG COMMAND...: retries COMMAND for up to a minute, then prints LOG and fails.
eventually() {
  local log=$1 end=$((SECONDS + 60))
  shift
  until "$@"; do
    [ $SECONDS -lt $end ] || { cat "$log" >&2; die "timed out after 60s: $*"; }
    sleep 0.2
  done
}
eventually "$work/etcd.log" curl -sf -o /dev/null "http://127.0.0.1:$client/health"

# run_and_check CHECK COMMAND...: starts the exporter with COMMAND, calls the function CHECK, and verifies a clean shutdown.
run_and_check() {
  local check=$1 pid
  shift
  "$@" >"$work/exporter.log" 2>&1 &
  pid=$!
  pids+=("$pid")
  $check
  kill "$pid"
  wait "$pid" || { cat "$work/exporter.log" >&2; die "$* exited with an error"; }
  unset 'pids[-1]'
}
flags=("--endpoints=127.0.0.1:$client" "--web.listen-address=127.0.0.1:$web" --probe.interval=1s)

reports_writable() { curl -s "http://127.0.0.1:$web/metrics" | grep '^etcd_probe_cluster_writable{.*} 1$' >/dev/null; }
check_plain_scrape() { eventually "$work/exporter.log" reports_writable; }

# TLS and basic auth files for the exporter and for Prometheus, as described in docs/configuration.md.
mkdir web scraping
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj "/CN=test CA" -keyout ca.key -out scraping/ca.crt 2>/dev/null
openssl req -newkey rsa:2048 -nodes -subj "/CN=exporter" -keyout web/server.key -out server.csr 2>/dev/null
openssl x509 -req -in server.csr -CA scraping/ca.crt -CAkey ca.key -CAcreateserial -days 2 -out web/server.crt \
  -extfile <(echo "subjectAltName = IP:127.0.0.1") 2>/dev/null
openssl rand -hex 16 >scraping/password
cat >web/web.yml <<W
tls_server_config:
  cert_file: server.crt
  key_file: server.key
basic_auth_users:
  prometheus: $(htpasswd -niBC 10 "" <scraping/password | tr -d ':\n')
W
cat >scraping/prometheus.yml <<P
global: { scrape_interval: 1s }
scrape_configs:
  - job_name: kv-probe
    scheme: https
    tls_config: { ca_file: ca.crt }
    basic_auth: { username: prometheus, password_file: password }
    static_configs: [{ targets: ["127.0.0.1:$web"] }]
  - job_name: kv-members
    scheme: https
    tls_config: { ca_file: ca.crt }
    basic_auth: { username: prometheus, password_file: password }
    http_sd_configs:
      - url: https://127.0.0.1:$web/sd/etcd
        refresh_interval: 1s
        tls_config: { ca_file: ca.crt }
        basic_auth: { username: prometheus, password_file: password }
P
query_has_result() { curl -sG --data-urlencode "query=$1" "http://127.0.0.1:$prometheus/api/v1/query" | grep '"result":\[{' >/dev/null; }
check_authenticated_scrape() {
  local data pid
  data=$(mktemp -d -p "$work")
  prometheus --config.file=scraping/prometheus.yml --storage.tsdb.path="$data" --web.listen-address="127.0.0.1:$prometheus" 2>"$data/log" &
  pid=$!
  pids+=("$pid")
  eventually "$work/exporter.log" query_has_result 'etcd_probe_cluster_writable{job="kv-probe"} == 1'
  eventually "$data/log" query_has_result 'etcd_server_has_leader{job="kv-members"} == 1'
  kill "$pid"
  wait "$pid"
  unset 'pids[-1]'
  [ "$(curl -s -o /dev/null -w '%{http_code}' --cacert scraping/ca.crt "https://127.0.0.1:$web/metrics")" = 401 ] || die "/metrics did not require authentication"
}

# An overlay of this system that hides .NET and the checkout.
system=$work/system
mkdir "$system" "$work/upper" "$work/overlay"
mount -t overlay overlay -o "lowerdir=/,upperdir=$work/upper,workdir=$work/overlay" "$system"
for dir in /proc /dev; do
  mount --rbind $dir "$system$dir"
done
for hidden in "$root" "$(dirname "$(readlink -f "$(command -v dotnet)")")"; do
  mkdir -p "$system$hidden"
  mount -t tmpfs tmpfs "$system$hidden"
done
in_chroot() { chroot "$system" "$@"; }
in_chroot sh -c '! command -v dotnet' || die "dotnet is still available in the chroot"

# run_service CHECK: starts the exporter from the ExecStart and EnvironmentFile lines of $unit, as systemd would.
# shellcheck disable=SC2016
run_service() {
  run_and_check "$1" chroot "$system" sh -c 'set -a; . "$(sed -n s/^EnvironmentFile=//p "$0")"
    exec setpriv --reuid "$1" --regid "$1" --init-groups --no-new-privs $(eval echo "$(sed -n s/^ExecStart=//p "$0")")' "$unit" "$name"
}

log_step "binary archive"
tar -xf "$packages/$name"-*.linux-"$(dpkg --print-architecture)".tar.gz -C "$system/opt"
install "$system/opt/$name"-*/"$name" "$system/usr/local/bin/"
cp -r web "$system/opt/web"
chmod 644 "$system/opt/web/server.key"
in_chroot "$name" --version
in_chroot "$name" check "${flags[0]}"
run_and_check check_authenticated_scrape chroot --userspec=nobody:nogroup "$system" "$name" "${flags[@]}" --web.config.file=/opt/web/web.yml

log_step "binary archive as a service"
# Run the commands from docs/install.md, except those that need an editor or systemd.
sed -n '/^useradd /,/^```/p' "$root/docs/install.md" | grep -vE '^(editor|systemctl|```)' >"$system/tmp/install.sh"
in_chroot sh -ec "cd /opt/$name-*/ && . /tmp/install.sh"
unit=/etc/systemd/system/$name.service
! command -v systemd-analyze >/dev/null || in_chroot systemd-analyze verify "$name.service"
printf 'clusters:\n  - { name: own, endpoints: ["127.0.0.1:%s"], probe: { interval: 1s } }\n' "$client" >>"$system/etc/$name/clusters.yml"
sed -i "s/^ARGS=\"/&--web.listen-address=127.0.0.1:$web /" "$system/etc/default/$name"
run_service check_plain_scrape
in_chroot sh -ec "userdel $name; rm -r $unit /etc/default/$name /etc/$name /usr/local/bin/$name \
  /usr/local/share/man/man1/$name.1 /usr/local/share/bash-completion/completions/$name"
unit=/usr/lib/systemd/system/$name.service
dead=$(cd "$system"/opt/"$name"-*/ && find . -name '*.md' -exec perl -0777 -ne '
  use File::Basename;
  while (/\]\((?!\w+:|#)([^)#\s]+)/g) { print "$ARGV: $1\n" unless -e dirname($ARGV) . "/$1" }' {} +)
[ -z "$dead" ] || die "broken links in the archive: $dead"

if [ "$(dpkg --print-architecture)" = amd64 ]; then
  log_step "binary archive for arm64 (emulated)"
  install_packages qemu-user-static:qemu-aarch64-static
  # Download the arm64 libraries without changing the system's apt lists.
  mkdir -p arm64 apt/lists/partial apt/archives/partial
  apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o APT::Sandbox::User=root
    -o Dir::State="$work/apt" -o Dir::State::status=/dev/null -o Dir::Cache="$work/apt")
  "${apt[@]}" update
  (cd apt && "${apt[@]}" download libc6 libssl3 && for package in ./*.deb; do dpkg -x "$package" ../arm64; done)
  tar -xf "$packages/$name"-*.linux-arm64.tar.gz
  run_and_check check_plain_scrape qemu-aarch64-static -L arm64 "$(echo "$name"-*.linux-arm64/"$name")" "${flags[@]}"
  [ "$(dpkg-deb --field "$packages/${name}"_*_arm64.deb Architecture)" = arm64 ] || die "the Debian package for arm64 declares the wrong architecture"
fi

log_step "rules archive, Kubernetes archive and Helm chart"
tar -xf "$packages/$name"-*.rules.tar.gz
tar -xf "$packages/$name"-*.kubernetes.tar.gz
promtool check rules "$name"-*.rules/rules/*.rules.yml >/dev/null
kubectl kustomize "$name"-*.kubernetes/deployment | grep '^kind: Deployment$' >/dev/null
helm=$root/artifacts/helm/helm # Installed by eng/install-test-tools.sh.
[ ! -x "$helm" ] || "$helm" template "$name" "$packages/$name"-[0-9]*.tgz --set etcd.distribution=kubeadm | grep '^kind: DaemonSet$' >/dev/null

log_step ".NET tool"
export NUGET_PACKAGES=$work/nuget # The user's cache may hold an older build with the same version.
mkdir newer-tool
(cd newer-tool && unzip -q "$packages/$name".*.nupkg && sed -i 's|<version>.*</version>|<version>99.0.0</version>|' "$name.nuspec" \
  && zip -q -r "$work/$name.99.0.0.nupkg" .)
dotnet tool install "$name" --tool-path tool --source "$packages" --prerelease
run_and_check check_plain_scrape "tool/$name" "${flags[@]}"
dotnet tool update "$name" --tool-path tool --source "$work"
run_and_check check_plain_scrape "tool/$name" "${flags[@]}"
dotnet tool uninstall "$name" --tool-path tool
[ ! -e "tool/$name" ] || die "the tool was not uninstalled"

log_step "Debian package: install"
cp "$packages/${name}"_*_"$(dpkg --print-architecture)".deb "$system/tmp/$name.deb"
in_chroot dpkg --install "/tmp/$name.deb"
! command -v systemd-analyze >/dev/null || in_chroot systemd-analyze verify "$name.service"
configuration=/etc/$name/clusters.yml
! in_chroot "$name" check-config --config.file "$configuration" 2>/dev/null || die "the sample configuration must not list endpoints, or the service would probe them"
printf 'clusters:\n  - { name: kept, endpoints: ["127.0.0.1:%s"], probe: { interval: 1s } }\n' "$client" >>"$system$configuration"
sed -i "s/^ARGS=\"/&--web.listen-address=127.0.0.1:$web /" "$system/etc/default/$name"
run_service check_plain_scrape

log_step "Debian package: TLS and basic auth"
# Follows docs/install.md.
cp web/* "$system/etc/$name"
in_chroot chgrp "$name" "/etc/$name/server.key"
in_chroot chmod 640 "/etc/$name/server.key"
sed -i "s|^ARGS=\"|&--web.config.file=/etc/$name/web.yml |" "$system/etc/default/$name"
run_service check_authenticated_scrape

log_step "Debian package: upgrade"
in_chroot cp -a "$configuration" "/etc/default/$name" /tmp
dpkg-deb --raw-extract "$system/tmp/$name.deb" newer
sed -i 's/^Version: .*/Version: 99/' newer/DEBIAN/control
echo "# another sample" | tee -a "newer$configuration" >>"newer/etc/default/$name"
dpkg-deb --root-owner-group --build newer "$system/tmp/newer.deb" >/dev/null
in_chroot dpkg --force-confdef --install /tmp/newer.deb # Accept the default answer to conffile prompts.
cmp "$system$configuration" "$system/tmp/clusters.yml"
cmp "$system/etc/default/$name" "$system/tmp/$name"
[ "$(in_chroot stat -c '%U:%G %a' "/etc/$name")" = "root:$name 750" ] || die "/etc/$name must have owner root:$name and mode 750"
run_service check_authenticated_scrape

log_step "Debian package: remove and purge"
in_chroot dpkg --remove "$name"
[ ! -e "$system/usr/bin/$name" ] || die "the binary was not removed"
[ -e "$system$configuration" ] || die "removing the package deleted the configuration"
in_chroot dpkg --purge "$name"
for file in web/*; do
  rm "$system/etc/$name/$(basename "$file")" || die "purge deleted a file that the package does not own"
done
rmdir "$system/etc/$name"
left=$(in_chroot find /etc /usr /var -path /var/cache -prune -o -name "*$name*" -print)
[ -z "$left" ] || die "files left after purge: $left"
log_step "package tests passed"
