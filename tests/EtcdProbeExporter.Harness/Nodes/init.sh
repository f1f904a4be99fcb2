#!/bin/bash
# PID 1 of a SimulatedNode. Hides the machine's configuration and state, then stands in for the kubelet.
# Usage: init.sh HOSTNAME SHARED_DIRECTORY UNPACKED_SYSTEM ETCD [TOOL...]
set -euo pipefail
[ $$ = 1 ] || { echo "must run in new namespaces" >&2; exit 1; }
name=$1 shared=$2 system=$3 etcd=$4
shift 4

mount --make-rprivate /
mount -t tmpfs -o mode=755 tmpfs /run
mkdir -p /run/node/{bin,containers,system,usr-bin,upper,work} /run/shared
mount --bind "$shared" /run/shared
[ ! -d "$system" ] || mount --bind -o ro "$system" /run/node/system
PATH=$PATH:/run/node/system/launchers
touch /run/node/usr-bin/etcd
mount -t overlay -o lowerdir=/run/node/usr-bin:/usr/bin overlay /usr/bin
mount --bind "$etcd" /usr/bin/etcd # The path in Debian's unit.
for tool in "$@"; do
  touch "/run/node/bin/${tool##*/}"
  mount --bind -o ro "$tool" "/run/node/bin/${tool##*/}"
done
ln -s /usr/bin/env /run/node/bin/env
install "${0%/*}/systemctl.sh" /run/node/bin/systemctl
install "${0%/*}/crictl.sh" /run/node/bin/crictl
install "${0%/*}/journalctl.sh" /run/node/bin/journalctl
cp "${0%/*}/etcd.service" /run/node/
install -D -m 644 -t /run/node/usr-share/etcd-probe-exporter "${0%/*}/../../../rules/etcd-functions.sh"
mount -t overlay -o lowerdir=/run/node/usr-share:/usr/share overlay /usr/share

mount -t overlay -o lowerdir=/etc,upperdir=/run/node/upper,workdir=/run/node/work overlay /etc
mount -t tmpfs tmpfs /dev/shm # faketime names its semaphores by process ID, which is not unique across nodes.
for directory in /etc/kubernetes /etc/etcd /etc/systemd/system /var /var/lib /var/log /var/tmp /srv; do
  mkdir -p "$directory"
  mount -t tmpfs -o mode=755 tmpfs "$directory"
done

# Debian's etcd-server package would create this user, file and directory.
id etcd >/dev/null 2>&1 || useradd --system --user-group --no-log-init --home-dir /var/lib/etcd etcd
echo '## etcd(1) daemon options' >/etc/default/etcd
install -d -m 700 -o etcd -g etcd /var/lib/etcd
cp /run/node/etcd.service /etc/systemd/system/

echo "$name" >/proc/sys/kernel/hostname
ip link set lo up
echo ready

# Runs the manifest's command while the manifest exists, and restarts it when the manifest changes or the process exits.
#
# A kubelet that has not reached an API server since it started deletes no pod (pkg/kubelet/kubelet.go, deletePod). A container then
# outlives its manifest, and the old pod blocks its successor until the kubelet restarts. The file kubelet-cut-off selects that behavior.
set +e
manifest=/etc/kubernetes/manifests/etcd.yaml logs=/var/log/pods/kube-system_etcd-${name}_0/etcd running='' pid='' pod='' blocked=''
while sleep 0.2; do
  if [ -e /run/node/kubelet-restart ]; then
    pod='' blocked=''
    rm /run/node/kubelet-restart
  fi

  [ ! -e /run/node/kubelet-paused ] || continue
  wanted=$(cat $manifest 2>/dev/null)
  if [ -e /run/node/kubelet-cut-off ]; then
    [ -z "$pod" ] || [ "$wanted" = "$pod" ] || blocked=yes
  elif [ "$pid" ] && [ "$wanted" != "$running" ]; then
    kill "$pid" 2>/dev/null
    wait "$pid"
  fi

  pod=$wanted
  [ -e "/proc/$pid" ] || pid=''
  if [ -z "$pid$blocked" ] && [ "$wanted" ]; then
    mkdir -p "$logs"
    mapfile -t arguments < <(sed -n 's/^    - --/--/p' <<<"$wanted")
    env -i ETCD_UNSUPPORTED_ARCH=arm64 /usr/bin/etcd "${arguments[@]}" >>"$logs/0.log" 2>&1 &
    pid=$! running=$wanted
    echo "$pid" >/run/node/containers/etcd
  fi
done
