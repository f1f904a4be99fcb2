# shellcheck shell=bash
# Functions for the runbooks of etcd-probe-exporter, on a node where systemd or kubeadm runs etcd. Load them in Bash, as root.
# Loading changes nothing. No function deletes etcd's data. Each one checks its own errors, because Bash ignores "set -e" in an && list.

UNIT=${UNIT:-etcd}
MANIFEST=/etc/kubernetes/manifests/etcd.yaml
PARKED=/etc/kubernetes/etcd.yaml.stopped
API_MANIFEST=/etc/kubernetes/manifests/kube-apiserver.yaml
API_PARKED=/etc/kubernetes/kube-apiserver.yaml.stopped

# etcd_functions_match VERSION: succeeds if a block that was written for this version can use the loaded functions. Raise the version
# when a block needs a new check. Loading an older file afterward keeps this function, but replaces etcd_start.
etcd_functions_match() { [[ $1 == 2 && $(declare -f etcd_start) == *etcd_launch* ]]; }

# fail MESSAGE: reports why a procedure stops.
fail() {
  echo "STOP: $*" >&2
  return 1
}

# retry COMMAND...: runs a command until it succeeds, up to 60 times.
retry() {
  for _ in {1..60}; do
    "$@" && return
    sleep 1
  done
  fail "$* keeps failing"
}

# --- Settings (read-only) ---

# Succeeds if no etcd process runs on this node.
etcd_down() { [ -z "$(pgrep -x etcd)" ]; }

# Succeeds if etcd is kubeadm's static pod.
etcd_is_pod() { [ -e $MANIFEST ] || [ -e $PARKED ]; }

# Fails on OpenShift, and while etcdctl is connected to a StatefulSet.
etcd_unmanaged() {
  [ -z "${STATEFULSET:-}" ] || fail "this shell is connected to a StatefulSet, whose steps are in the runbook StatefulSet" || return
  [ ! -d /etc/kubernetes/static-pod-resources ] || fail "an operator manages etcd here; see the runbook OpenShift"
}

# unit_property NAME: prints a property of etcd's unit.
unit_property() { systemctl show "$UNIT" -p "$1" | cut -d= -f2-; }

# Prints the paths of the unit's environment files.
unit_environment_files() { unit_property EnvironmentFiles | cut -d' ' -f1; }

# Prints the lines of the unit's environment files, without comments.
unit_print_environment_files() { unit_environment_files | xargs grep -hsv '^\s*[#;]' /dev/null; }

# Prints the unit's ExecStart, and expands each variable that holds one name, path or URL. systemd does that only when it starts the
# process, and the environment files then override Environment (systemd.service(5), systemd.exec(5)).
unit_print_command() {
  local text variables variable value
  text=$(unit_property ExecStart)
  variables=$(unit_property Environment | tr ' ' '\n' && unit_print_environment_files || true)
  for variable in $(grep -oP '\$\{?\K\w+' <<<"$text"); do
    value=$(sed -nE "s/^\s*$variable=//p" <<<"$variables" | tail -1 | tr -d "\"'")
    [[ $value =~ ^[[:alnum:]/][[:alnum:]/._:,=@-]*$ ]] || continue
    text=$(sed -E 's#\$(\{'"$variable"'\}|'"$variable"'\b)#'"$value"'#g' <<<"$text")
  done
  echo "$text"
}

# etcd_flag NAME: prints a setting that etcd_find has read, whether it is a flag or a variable.
etcd_flag() {
  local variable
  variable=ETCD_$(tr a-z- A-Z_ <<<"$1")
  tr -d "\"'" <<<"$settings" | grep -oP "(^|[\s=])(--?$1(=| +)|$variable=)\K\S+" | grep -vF "{$variable}" | tail -1
}

# etcd_is_path TEXT: succeeds if a setting is an absolute path. The settings from a unit can contain unexpanded variables.
etcd_is_path() { [[ $1 == /?* && $1 != *\$* ]]; }

# etcd_print_settings [PID]: prints the flags and variables of that process, or else those of the next start.
etcd_print_settings() {
  if [ "$1" ]; then
    cat "/proc/$1/environ" "/proc/$1/cmdline" 2>/dev/null | tr '\0' '\n'
  elif etcd_is_pod; then
    { cat $MANIFEST 2>/dev/null || cat $PARKED; } |
      sed -nE '/^ *- ["'\'']?-/p; /^ *- name: .?ETCD_/ { N; s/.*name: (\S+)\s+value: */\1=/p }'
  else
    unit_property Environment
    unit_print_environment_files
    unit_print_command
  fi
}

# etcd_read_settings [PID]: sets settings, name, data, wal, peer and client. With a configuration file, etcd ignores everything else.
etcd_read_settings() {
  local config
  settings=$(etcd_print_settings "$1")
  config=$(etcd_flag config-file)
  [ -z "$config" ] || settings=$(sed -nE '/^peer-transport/,/^[a-z]/ s/^ +/peer-/; s/^ *([a-z-]+): */--\1=/p' "$config")
  name=$(etcd_flag name) data=$(etcd_flag data-dir) wal=$(etcd_flag wal-dir)
  peer=$(etcd_flag initial-advertise-peer-urls) client=$(etcd_flag advertise-client-urls)
  name=${name:-default} wal=${wal:-$data/member/wal} peer=${peer:-http://localhost:2380} client=${client:-http://localhost:2379}
}

# Waits until the running etcd has opened the database in $data. Clears pid if the process exits instead, as in a crash loop.
etcd_check_process() {
  for _ in {1..10}; do
    find -L "/proc/$pid/fd" -maxdepth 1 -samefile "$data/member/snap/db" 2>/dev/null | grep -q . && return
    if [ ! -e "/proc/$pid/exe" ]; then
      pid=
      return 0
    fi
    sleep 0.5
  done
  fail "etcd is not using $data, or that path is not absolute"
}

# Fails if neither kubeadm nor systemd runs etcd on this node.
etcd_check_installed() {
  etcd_is_pod || systemctl cat "$UNIT" >/dev/null ||
    fail "found no manifest and no unit named $UNIT; set UNIT to etcd's unit. k3s and RKE2 have their own steps in each runbook"
}

# etcd_find [files]: reads and prints the settings of the running member. With "files", or if it is down, reads those of its next start.
etcd_find() {
  local running_peer
  etcd_unmanaged || return
  etcd_need pgrep || return
  pid=$(pgrep -xd, etcd || true)
  [[ $pid != *,* ]] || fail "several etcd processes are running" || return
  etcd_check_installed || return
  etcd_read_settings "$pid"
  running_peer=$peer
  [ -z "$pid" ] || etcd_check_process || return
  if [[ -z $pid || ${1:-} == files ]]; then etcd_read_settings ""; fi
  echo "name=$name peer=$peer data=$data wal=$wal"
  [[ $data == /?* && $wal == /?* && $name$peer$data$wal != *[\$,]* ]] || fail "need absolute paths and one peer URL" || return
  [ "$pid" ] || return 0
  [ "$running_peer" = "$peer" ] || fail "the running etcd has the peer URL $running_peer. If installing the package started it," \
    "run etcd_stop, and paste again" || return
  etcd_check_process
}

# --- Checks (read-only) ---

# etcd_need PROGRAM...: names each program that is missing.
etcd_need() {
  local program result=0
  for program; do
    command -v "$program" >/dev/null || fail "$program is not installed; see \"Prepare the nodes\" in the runbook Platforms" || result=1
  done
  return $result
}

# Checks for the programs that restore and defragment a database file. Before etcd 3.6, etcdctl can do that too.
etcd_check_tools() {
  etcdctl snapshot --help 2>/dev/null | grep -w restore >/dev/null || etcd_need etcdctl etcdutl
}

# Prints the path of the exporter's binary. A runbook defines a function with its name, and sudo's secure_path can lack /usr/local/bin.
exporter_path() {
  local binary
  binary=$(PATH=$PATH:/usr/local/bin type -P etcd-probe-exporter) && "$binary" --help | grep check-data >/dev/null ||
    fail "etcd-probe-exporter is missing, or has no check-data command. Copy the binary from the release archive to /usr/local/bin" ||
    return
  echo "$binary"
}

# etcd_check_space DIRECTORY BYTES: checks that a copy of that size fits, with a tenth to spare.
etcd_check_space() {
  local blocks needed=$(($2 * 11 / 10))
  blocks=$(stat -f -c '%a * %S' "$1") || return
  ((blocks > needed)) || fail "$1 has $((blocks)) bytes free, and the copy needs $needed; see the runbook EtcdDiskSpaceLow"
}

# unit_can_write DIRECTORY: checks that etcd's user can write to a directory, or create it. A new volume belongs to root.
unit_can_write() {
  local user existing=$1
  user=$(unit_property User)
  until [ -e "$existing" ]; do existing=$(dirname "$existing"); done
  # Debian's "su" without "-" keeps a PATH that lacks runuser (su(1)).
  PATH=$PATH:/usr/sbin:/sbin runuser -u "${user:-root}" -- test -w "$existing" ||
    fail "etcd cannot write to $existing; if its volume is mounted, run: install -d -m 700 -o ${user:-root} $1"
}

# Prints everything that can hold a setting of the next start, unparsed. Fails if a file cannot be read.
etcd_print_sources() {
  local file program
  if etcd_is_pod; then
    cat $MANIFEST 2>/dev/null || cat $PARKED || return
  else
    unit_property Environment
    unit_property ExecStart
    for file in $(unit_environment_files); do [ ! -e "$file" ] || grep '' "$file" || [ $? = 1 ] || return; done
    program=$(unit_property ExecStart | grep -oP 'path=\K\S+' | head -1)
    grep -sI '' "$program" # a wrapper script
  fi
  file=$(settings=$(etcd_print_settings "") && etcd_flag config-file)
  [ -z "$file" ] || cat "$file"
}

# Fails if the member's next start could remove every other member. etcd ignores force-new-cluster only while the data directory is
# empty (server/etcdserver/bootstrap.go), so a replaced member joins normally, and its next restart does the damage.
# Settings have too many formats to parse, so every mention counts unless it is in a comment or plainly false.
etcd_check_not_forced() {
  local text comment='^\s*;.*|^(([^"'\''#]|"[^"]*"|'\''[^'\'']*'\'')*\s)?#.*'
  text=$(etcd_print_sources) || fail "cannot read etcd's settings, so force-new-cluster may be enabled" || return
  sed -E "s/$comment/\1/" <<<"$text" | tr -d "\"'" |
    grep -ziP 'force[-_]new[-_]cluster(?!(=| *: *|,?\s+value: *)(false|f|0|no|off)[\s,}]|=\n)' >/dev/null || return 0
  fail "force-new-cluster is enabled or not plainly false, so a start could remove every other member. Delete it from etcd's flags," \
    "variables and configuration file. If this member has already run with it, see the runbook EtcdSplitBrain"
}

# Fails if the peer certificate has expired. Established connections outlast it, but a member that restarts cannot rejoin.
etcd_check_peer_certificate() (
  etcd_read_settings ""
  for file in $(etcd_flag peer-cert-file) $(etcd_flag peer-client-cert-file); do
    if ! etcd_is_path "$file"; then
      echo "NOTE: cannot locate the peer certificate $file, so its dates were not checked"
      continue
    fi
    etcd_need openssl || return
    openssl x509 -noout -checkend 0 -in "$file" >/dev/null ||
      fail "the peer certificate $file has expired or cannot be read, so $name could not rejoin; see the runbook EtcdCertificateExpiring" ||
      return
  done
)

# Checks that this node can stop the member and launch it again.
etcd_check_service() {
  if etcd_is_pod; then
    pod_containers etcd >/dev/null || return
    systemctl is-active kubelet >/dev/null || fail "the kubelet is not running" || return
    etcd_check_not_forced
    return
  fi
  [ "$(unit_property NeedDaemonReload)" = no ] || fail "the unit has changed; run: systemctl daemon-reload" || return
  etcd_check_not_forced || return
  [ -w /etc/systemd/system ] || fail "cannot write to /etc/systemd/system" || return
  # unit_stop writes its drop-in after it stops etcd, so a full disk would leave the member down.
  (($(stat -f -c '%f * %S' /etc/systemd/system) >= 1024 * 1024)) || fail "free at least 1 MiB for /etc/systemd/system" || return
  unit_can_write "$data" || return
  [[ $wal == "$data"/* ]] || unit_can_write "$(dirname "$wal")"
}

# Checks that the member can also rejoin its peers after it has stopped.
etcd_check_restart() { etcd_check_service && etcd_check_peer_certificate; }

# Checks that etcd_start, which needs the exporter's binary, can follow etcd_stop. Names each problem.
etcd_check_node() {
  local result=0
  exporter_path >/dev/null || result=1
  etcd_check_service || result=1
  return $result
}

# Checks everything that the procedures need on this node, and names what is missing. It needs no quorum.
etcd_preflight() {
  local result=0 file=/usr/share/etcd-probe-exporter/etcd-functions.sh
  etcd_unmanaged || return
  [[ -f $file || -f ${BASH_SOURCE[0]} ]] || echo "NOTE: $file is missing, so each new shell needs the pasted functions"
  etcd_check_tools || result=1
  { etcd_find && etcd_check_node; } || result=1
  if [ "$(etcd_flag peer-cert-file)" ] && ! command -v openssl >/dev/null; then
    echo "NOTE: openssl is missing. A restart or a replacement needs it, and a restore does not"
    return $result
  fi
  [ $result = 0 ] && echo "OK: this node is prepared"
}

# etcd_field NAME ARGUMENT...: prints one field of the response to "etcdctl get".
etcd_field() { etcdctl get --limit 1 --keys-only -w fields "${@:2}" | grep -oP "^\"$1\" : \K\d+"; }

# etcd_urls ID: prints the client URLs that only this member advertises in $members.
etcd_urls() {
  local url
  for url in $(grep "^$1," <<<"$members" | awk -F', ' '{ print $5 }' | tr , ' '); do
    [ "$(grep -cF "$url," <<<"$members")" != 1 ] || echo "$url"
  done
}

# etcd_serves ID URLS...: sets url to the first URL at which this member serves a linearizable read. Commas also separate URLs.
etcd_serves() {
  for url in $(tr , ' ' <<<"${*:2}"); do
    [ "$(ETCDCTL_ENDPOINTS=$url etcd_field MemberID health)" != "$(printf %u "0x$1")" ] || return 0
  done
  return 1
}

# Fails with the line that logs in.
etcd_request_login() { fail "log in, and paste again: read -rsp 'Password: ' password && export ETCDCTL_USER=root:\$password"; }

# Fails if etcd rejects the shell's user, because every member would then look unhealthy (api/v3rpc/rpctypes/error.go).
etcd_check_login() {
  local rejection='etcdserver: (user name is empty|authentication failed|permission denied)'
  [[ ! $(etcdctl get health --consistency=s 2>&1) =~ $rejection ]] || etcd_request_login
}

# etcd_list_members URLS: sets members to the member list. Fails if those of the URLs that respond disagree, as in a split brain.
etcd_list_members() {
  local url list
  members=
  etcd_unmanaged || return
  etcd_need etcdctl || return
  etcd_check_login || return
  for url in ${1//,/ }; do
    list=$(ETCDCTL_ENDPOINTS=$url etcdctl member list 2>/dev/null) || continue
    [[ -z $members || $list == "$members" ]] ||
      fail "the endpoints have different member lists; see the runbook EtcdSplitBrain" || return
    members=$list
  done
  [ "$members" ] || members=$(etcdctl member list) ||
    fail "cannot list the members; check ETCDCTL_ENDPOINTS and the certificates. Without a quorum, see the runbook EtcdQuorumLost"
}

# Prints ETCDCTL_ENDPOINTS without this member's addresses, at which it can hang or have another cluster's member list.
etcd_other_endpoints() {
  local url own
  own=$client,$(etcd_flag listen-client-urls),
  for url in $(tr , ' ' <<<"${ETCDCTL_ENDPOINTS:-}"); do
    [[ $own == *"//${url#*://},"* ]] || echo "$url"
  done
}

# Checks that every other voting member is healthy. Sets members to the member list, and others to their client URLs.
etcd_check_others() {
  local id
  others=
  etcd_list_members "$(etcd_other_endpoints)" || return
  for id in $(awk -F', ' -v peer="$peer" '$4 != peer && $6 != "true" { print $1 }' <<<"$members"); do
    etcd_serves "$id" "$(etcd_urls "$id")" "$ETCDCTL_ENDPOINTS" ||
      fail "this member is unhealthy, or ETCDCTL_ENDPOINTS lacks its own address: $(grep "^$id," <<<"$members")" || return
    others+=${others:+,}$url
  done
}

# Checks that $members has this member. Otherwise, the health of the others says nothing about this member's cluster.
etcd_check_listed() {
  grep -F -e ", $peer, " -e ", $name, " <<<"$members" >/dev/null ||
    fail "the members in ETCDCTL_ENDPOINTS do not list $name; connect to its cluster, or see the runbook EtcdSplitBrain"
}

# Checks that the other healthy voting members are a quorum without this one.
etcd_check_quorum() {
  local id healthy=0 quorum
  etcd_list_members "$(etcd_other_endpoints)" || return
  etcd_check_listed || return
  quorum=$(($(grep -cv 'true$' <<<"$members") / 2 + 1))
  for id in $(awk -F', ' -v peer="$peer" -v name="$name" '$4 != peer && $3 != name && $6 != "true" { print $1 }' <<<"$members"); do
    if etcd_serves "$id" "$(etcd_urls "$id")" "$(etcd_other_endpoints)"; then healthy=$((healthy + 1)); fi
  done
  ((healthy >= quorum)) || fail "a quorum needs $quorum voting members, and the others have only $healthy healthy; leave $name running"
}

# Succeeds if this node's member serves a linearizable read, and sets url to its address.
etcd_ready() {
  local members member
  members=$(ETCDCTL_ENDPOINTS=$client etcdctl member list) || return
  member=$(grep -F ", $peer, " <<<"$members" || grep -F ", $name, " <<<"$members") || return
  etcd_serves "${member%%,*}" "$client" "$(etcd_flag listen-client-urls)" "$ETCDCTL_ENDPOINTS"
}

# --- The member's data (read-only) ---

# etcd_utl ARGUMENT...: runs etcdutl, or etcdctl on a node without it.
etcd_utl() { "$(command -v etcdutl || echo etcdctl)" "$@"; }

# exporter_check_data ARGUMENT...: runs the exporter's check-data.
exporter_check_data() {
  local binary
  binary=$(exporter_path) || return 2
  "$binary" check-data --key-prefix "${KEY_PREFIX:-/etcd-probe/}" "$@"
}

# exporter_reason ARGUMENT...: prints the field "reason" of check-data's result, or nothing if an error leaves it without a result.
exporter_reason() { exporter_check_data "$@" -o json 2>/dev/null | grep -oP '"reason": "\K\w+'; }

# etcd_inspect FILE: describes a snapshot, or a stopped member's database. Fails if it is damaged or has no application keys.
etcd_inspect() { exporter_check_data "$1" || fail "$1 cannot be used"; }

# etcd_use_certificate [peer-]: selects the member's server or peer certificate, if it has one.
etcd_use_certificate() {
  local ca
  [ -f "$(etcd_flag "${1}cert-file")" ] || return
  ca=$(etcd_flag "${1}trusted-ca-file")
  ETCDCTL_CACERT=${ca:-${ETCDCTL_CACERT:-}} ETCDCTL_CERT=$(etcd_flag "${1}cert-file") ETCDCTL_KEY=$(etcd_flag "${1}key-file")
  export ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
}

# etcd_compare_data [FLAG...]: compares this member's data with the running members, and returns check-data's exit code.
# A shell without a certificate uses the member's.
etcd_compare_data() (
  exporter_path >/dev/null || return 2
  etcd_is_path "$data" && etcd_is_path "$wal" || fail "cannot locate etcd's data, because its settings have no absolute path" || return 2
  [ "${ETCDCTL_CERT:-}" ] || etcd_use_certificate "" || true
  flags=("$data" --wal-dir "$wal")
  [[ $peer == *\$* ]] || flags+=(--peer-url "${peer%%,*}")
  # If the client ports reject the certificate or do not respond, only the peer ports are left. They can have another CA.
  if [ -f "$(etcd_flag peer-cert-file)" ]; then
    case $(exporter_reason "${flags[@]}") in "" | no_response) etcd_use_certificate peer- ;; esac
  fi
  result=0
  exporter_check_data "${flags[@]}" "$@" || result=$?
  if [[ $result = 2 && $(exporter_reason "${flags[@]}") == login ]]; then etcd_request_login || true; fi
  return $result
)

# Fails if a member without a WAL has the state "new". It would start a separate cluster, or join a restored one without its keys.
etcd_check_joins() {
  compgen -G "$wal/*.wal" >/dev/null || [ "$(etcd_flag initial-cluster-state)" = existing ] ||
    fail "$name has no data, so it needs initial-cluster-state=existing and every member in initial-cluster"
}

# Fails if the member's data must not join the running members.
etcd_check_data() (
  etcd_read_settings ""
  [ "${SKIP_DATA_CHECK:-}" != "$name" ] || return 0
  { etcd_down || etcd_find files >/dev/null; } && etcd_compare_data && etcd_check_joins ||
    fail "$name was not started, for the reason above. To keep it stopped after a reboot, run etcd_stop." \
      "To start it without this check, which can lose data, set SKIP_DATA_CHECK=$(printf %q "$name") and paste again"
)

# Fails unless the running cluster has this member's history, or the reader has seen the summary and given up the data.
etcd_check_replaceable() {
  [[ -e $data/member || -e $wal ]] || return 0
  [ "${DISCARD_MEMBER:-}" != "$name" ] || return 0
  [[ $(etcd_compare_data -o json 2>/dev/null) != *'"safe_to_replace": true'* ]] || return 0
  etcd_compare_data --summary | sed -E '/^Follow "/d; s/^(Do not start|OK to start[^:]*): //' || true # This is no start.
  fail "$name may hold data that the running cluster lacks; see the runbook EtcdDataRolledBack." \
    "To give up this data, or to repeat an interrupted replacement, set DISCARD_MEMBER=$name and paste again"
}

# --- Stopping and starting ---

# pod_containers CONTAINER: prints the IDs of the running control plane containers with that name.
pod_containers() {
  etcd_need crictl || return
  crictl ps -q --name "^$1\$" --label io.kubernetes.pod.namespace=kube-system || fail "crictl cannot list containers"
}

# pod_stop CONTAINER MANIFEST PARKED: moves a static pod's manifest away. It also stops the container, because a kubelet that has not
# reached an API server since it started deletes no pod (deletePod in pkg/kubelet/kubelet.go).
pod_stop() {
  local container running
  pod_containers "$1" >/dev/null || return
  [ ! -e "$2" ] || mv "$2" "$3" || return
  sleep 5 # until the kubelet no longer restarts the container
  for container in $(pod_containers "$1"); do crictl stop --timeout 30 "$container" || true; done
  running=$(pod_containers "$1") && [ -z "$running" ] || fail "$1 is still running, and its manifest is now $3" || return
  sync "${2%/*}" "${3%/*}"
}

# pod_start CONTAINER MANIFEST PARKED: moves the manifest back, and restarts a kubelet that does not start the pod.
pod_start() {
  [ -e "$2" ] || mv -v "$3" "$2" || return
  for _ in {1..20}; do
    [ -z "$(pod_containers "$1")" ] || return 0
    sleep 1
  done
  # Restarting the kubelet is the last resort while an API server runs without its member, because the kubelet would wait for it.
  for _ in {1..70}; do
    [ -z "$(pod_containers "$1")" ] || return 0
    [ "$(pod_containers kube-apiserver)" ] || break
    sleep 1
  done
  systemctl restart kubelet
}

# unit_drop_in FILE LINE...: writes a drop-in file, and applies it.
unit_drop_in() {
  mkdir -p "${1%/*}" || return
  printf '%s\n' "${@:2}" >"$1" || return
  sync "$1" "${1%/*}" || return
  systemctl daemon-reload
}

# Stops the unit. A drop-in that asserts its own absence then fails every start (systemd.unit(5)).
# "systemctl mask" gives no reason, and fails for a unit in /etc/systemd/system.
unit_stop() {
  local hold=/etc/systemd/system/${UNIT%.service}.service.d/stopped-by-etcd_stop.conf
  systemctl stop --no-block "$UNIT" || return # first, because a hung disk can block the drop-in
  unit_drop_in "$hold" '[Unit]' 'Description=etcd, kept stopped by a runbook until etcd_start' 'AssertPathExists=!'"$hold" ||
    fail "etcd is stopping, but a reboot would start it" || return
  systemctl stop "$UNIT"
}

# Starts the unit, and checks that etcd stays up. It does not wait for readiness, which needs a quorum.
unit_start() {
  local process drop_ins=systemd/system/${UNIT%.service}.service.d
  rm -f "/etc/$drop_ins/stopped-by-etcd_stop.conf" || return
  # With Type=notify, systemd ends a member that is still copying the database after 90s (systemd.service(5)).
  unit_drop_in "/run/$drop_ins/slow-start.conf" '[Service]' TimeoutStartSec=1h || return
  systemctl reset-failed "$UNIT" 2>/dev/null || true # clears the start limit, and fails if systemd has unloaded the unit
  systemctl start --no-block "$UNIT" || return
  for _ in {1..30}; do
    process=$(pgrep -xn etcd || echo none)
    sleep 2
    [ ! -e "/proc/$process/exe" ] || return 0
    [ "$(unit_property ActiveState)" != failed ] || break
  done
  fail "etcd does not start; run: journalctl -u $UNIT -n 50"
}

# Stops the member. It stays stopped until etcd_start, even after a reboot.
etcd_stop() {
  etcd_unmanaged || return
  if etcd_is_pod; then pod_stop etcd $MANIFEST $PARKED; else unit_stop; fi && retry etcd_down
}

# Starts the member without any check. It is for a procedure that made its checks before it stopped the member or changed the data.
etcd_launch() {
  etcd_unmanaged || return
  if etcd_is_pod; then pod_start etcd $MANIFEST $PARKED; else unit_start; fi
}

# Checks the member's settings and data, and starts it with the settings in its files.
etcd_start() {
  etcd_unmanaged || return
  etcd_check_installed || return
  etcd_is_pod || systemctl daemon-reload || return # The checks must see an edited unit.
  etcd_check_not_forced || return
  etcd_check_data || return
  etcd_launch
}

# etcd_wait COMMAND...: like retry, but continues for up to an hour while etcd runs, because a large database takes long to copy.
etcd_wait() {
  local deadline=$((SECONDS + 3600)) attempts=60
  until "$@"; do
    if etcd_down; then attempts=$((attempts - 1)); fi
    ((attempts > 0 && SECONDS < deadline)) || fail "$* keeps failing; read etcd's log" || return
    echo "Waiting for $name to catch up"
    sleep 1
  done
}

# Stops kubeadm's API server, if this node has one.
apiserver_stop() {
  etcd_unmanaged || return
  [[ ! -e $API_MANIFEST && ! -e $API_PARKED ]] || pod_stop kube-apiserver $API_MANIFEST $API_PARKED
}

# Starts an API server that apiserver_stop stopped.
apiserver_start() {
  etcd_unmanaged || return
  [ -e $API_MANIFEST ] || [ ! -e $API_PARKED ] || pod_start kube-apiserver $API_MANIFEST $API_PARKED
}

# --- Changing a stopped member's data ---

# Checks that the node is prepared and that its member is down.
etcd_check_stopped() {
  etcd_preflight >/dev/null || return
  etcd_down || fail "etcd is still running"
}

# Renames the data and the WAL.
etcd_set_aside() {
  local suffix
  suffix=old-$(date +%s)
  etcd_down || fail "etcd is still running" || return
  [[ $wal == "$data"/member/* || ! -e $wal ]] || mv -vT "${wal%/}" "${wal%/}.$suffix" || return
  [ ! -e "$data/member" ] || mv -vT "$data/member" "$data/member.$suffix"
}

# Creates a temporary directory on etcd's volume, and prints its path.
etcd_make_staging() {
  local user=
  etcd_is_pod || user=$(unit_property User)
  [ -d "$data" ] || install -d -m 700 -o "${user:-root}" "$data" || return
  mktemp -d "$data/restore-XXXX"
}

# etcd_swap_in DIRECTORY: sets the data aside, and moves this "member" directory into its place.
etcd_swap_in() {
  chown -R --reference="$data" "$1" || return
  etcd_stop || return # A member that is merely down could start between the moves.
  etcd_set_aside || return
  mv -T "$1" "$data/member" || return
  [ "$wal" -ef "$data/member/wal" ] || mv -T "$data/member/wal" "${wal%/}" || return
  sync -f "$data" "$wal"
}

# Copies the database to /var/tmp, and describes the copy. Unlike "etcdctl snapshot save", it needs no login and so no quorum.
etcd_copy_database() {
  local copy
  # etcd_check_stopped would reject a volume that became read-only after a disk error.
  etcd_find >/dev/null || return
  etcd_down || fail "etcd is still running" || return
  copy=/var/tmp/etcd-$name-$(date +%s).copy
  install -m 600 "$data/member/snap/db" "$copy" || return
  etcd_inspect "$copy" || return
  echo "OK: saved $copy"
}

# etcd_save_snapshot FILE: saves a snapshot of the running member. A listen URL comes first, because it cannot reach another member.
etcd_save_snapshot() (
  [ "${ETCDCTL_CERT:-}" ] || etcd_use_certificate "" || true
  for url in $(etcd_flag listen-client-urls | sed 's|//0\.0\.0\.0|//127.0.0.1|g' | tr , ' ') ${client//,/ }; do
    # A snapshot request has no timeout.
    ETCDCTL_ENDPOINTS=$url etcdctl endpoint status >/dev/null && ETCDCTL_ENDPOINTS=$url etcdctl snapshot save "$1" && return
  done
  fail "$name does not serve a snapshot; run etcd_stop, and paste again to copy its files"
)

# Copies the member's data to a new directory in COPY_DIR or /var/tmp. A running member's files change, so it gives a snapshot instead.
etcd_copy_data() {
  local copy size parent=${COPY_DIR:-/var/tmp}
  etcd_find || return
  [ -e "$data/member/snap/db" ] || fail "$name has no data in $data" || return
  size=$(du -sbc "$data/member" "$wal" | tail -1 | cut -f1)
  etcd_check_space "$parent" "$size" || fail "set COPY_DIR to a directory with more space" || return
  copy=$(mktemp -d "$parent/etcd-$name-XXXX") || return
  if [ "$pid" ]; then
    etcd_save_snapshot "$copy/snapshot.db" || return
  else
    cp -aLT "$data/member" "$copy/member" || return
    [ -e "$copy/member/wal" ] || cp -aLT "$wal" "$copy/member/wal" || return
  fi
  sync -f "$copy" || return
  echo "OK: saved $copy"
}

# etcd_put_back DIRECTORY: replaces the data with a copy of this member's own, older "member" directory. It does not start the member.
etcd_put_back() (
  etcd_check_stopped || return
  [ -d "$1/wal" ] || fail "$1 has no wal directory" || return
  etcd_inspect "$1/snap/db" || return
  staging=$(etcd_make_staging) || return
  trap 'rm -rf "$staging"' EXIT
  cp -aLT "$1" "$staging/member" || return
  etcd_swap_in "$staging/member" || return
  echo "OK: $name has its old data, and is still stopped"
)

# Restores SNAPSHOT as a member of INITIAL_CLUSTER, and starts the member. Each ATTEMPT gets its own cluster ID and revisions.
etcd_restore() (
  etcd_check_stopped || return
  [ -s "$SNAPSHOT" ] || fail "SNAPSHOT is not a file" || return
  [[ ,${INITIAL_CLUSTER:-}, == *",$name=$peer,"* ]] || fail "INITIAL_CLUSTER lacks $name=$peer" || return
  [[ $ATTEMPT =~ ^[1-9][0-9]?$ ]] || fail "ATTEMPT must be a number from 1 to 99" || return
  # Nodes with different files get different tokens, so they cannot form a cluster.
  token=$(sha256sum <"$SNAPSHOT" | cut -c1-16)-$ATTEMPT
  ! compgen -G "$data/member*/restored-$token" >/dev/null ||
    fail "attempt $ATTEMPT already restored this file here. If only its start failed or was interrupted, run etcd_launch." \
      "To start over, stop all members and raise ATTEMPT on every node" || return
  flags=(--name "$name" --initial-advertise-peer-urls "$peer" --initial-cluster "${INITIAL_CLUSTER:-}" --initial-cluster-token "$token")
  [[ $SNAPSHOT != *.copy ]] || flags+=(--skip-hash-check)
  if etcd_utl snapshot restore --help | grep bump-revision >/dev/null; then
    flags+=(--bump-revision $((ATTEMPT * 1000000000)) --mark-compacted)
  fi
  staging=$(etcd_make_staging) || return
  trap 'rm -rf "$staging"' EXIT
  etcd_utl snapshot restore "$SNAPSHOT" --data-dir "$staging/data" "${flags[@]}" || fail "cannot restore $SNAPSHOT" || return
  etcd_inspect "$SNAPSHOT" || return
  touch "$staging/data/member/restored-$token" || return
  etcd_swap_in "$staging/data/member" || return
  etcd_launch || return
  echo "Started $name. Restore the other listed members, then verify."
)

# Checks that this node's member serves the data of SNAPSHOT and accepts a write, for which it grants a short lease.
etcd_verify_restore() (
  etcd_find || return
  saved=$(exporter_check_data "$SNAPSHOT" -o json | grep -oP '"revision": \K\d+') || fail "cannot read $SNAPSHOT" || return
  retry etcd_ready || return
  declare -x ETCDCTL_ENDPOINTS=$url
  revision=$(etcd_field Revision health) || return
  all_keys=$(etcd_field Count --from-key "") || return
  probe_keys=$(etcd_field Count --prefix "${KEY_PREFIX:-/etcd-probe/}") || return
  keys=$((all_keys - probe_keys))
  ((revision >= saved && keys > 0)) || fail "revision $revision and $keys keys do not match the snapshot" || return
  alarms=$(etcdctl alarm list) || return
  [ -z "$alarms" ] || fail "an alarm blocks writes: $alarms" || return
  etcdctl lease grant 5 || fail "the cluster rejects writes" || return
  echo "OK: $keys keys at revision $revision; the snapshot has revision $saved"
)

etcd_find ""
