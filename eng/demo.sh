#!/usr/bin/env bash
# Starts a temporary three-member etcd cluster on loopback and runs the exporter against it.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

usage() {
  cat <<'U'
usage: ./eng/demo.sh [--fault degraded-disks|hung-disk|freeze|kill] [--prometheus] [--duration SECONDS]

  --fault degraded-disks  delay fdatasync by 400 ms on the leader and 40 ms on the followers; writes are slow but mostly complete
  --fault hung-disk       block the leader's fdatasync; it still claims leadership and writes through it time out (alias: slow-disk)
  --fault freeze          pause a follower (SIGSTOP); its port stays open but it does not respond
  --fault kill            kill a follower (SIGKILL)
  --prometheus            also run Prometheus and query it for the p99 latency
  --duration SECONDS      after this time, repair the fault, print a report and exit (default: run until Ctrl-C)
U
}

fault='' prometheus='' duration=''
while [ $# -gt 0 ]; do
  case $1 in
    --fault)
      fault=${2:-}
      case $fault in
        degraded-disks|hung-disk|freeze|kill) ;;
        slow-disk) fault=hung-disk ;; # The name in earlier releases.
        *) usage >&2; die "invalid --fault '$fault': expected degraded-disks, hung-disk, freeze or kill" ;;
      esac
      shift 2 ;;
    --prometheus) prometheus=1; shift ;;
    --duration) duration=${2:-}; [[ $duration =~ ^[0-9]+$ ]] || die "invalid --duration '$duration': expected a number of seconds"; shift 2 ;;
    -h|--help) usage; exit 0 ;;
    *) usage >&2; die "unknown argument '$1'" ;;
  esac
done

require_dotnet
install_packages etcd-server:etcd etcd-client:etcdctl curl:curl util-linux:setsid
[[ $fault != *-disk* ]] || install_packages strace:strace
[ -z "$prometheus" ] || install_packages prometheus:prometheus

cd "$root"
read -ra exporter <<<"${EXPORTER_PROGRAM:-}" # The tests pass the command line of a prebuilt exporter.
if [ ${#exporter[@]} = 0 ]; then
  log_step "building the exporter, which takes about a minute the first time"
  with_progress building dotnet build src/EtcdProbeExporter -c Release -v quiet -p:RunAnalyzers=false
  exporter=(dotnet "$root/src/EtcdProbeExporter/bin/Release/net10.0/etcd-probe-exporter.dll")
fi

data=$(mktemp -d "${TMPDIR:-/tmp}/etcd-probe-demo.XXXXXX")
pids=()

# start COMMAND...: runs COMMAND in its own session, so that Ctrl-C reaches only this script, which then stops its children in order.
# If setpriv supports --pdeathsig, the children also exit when this script is killed.
exit_with_parent=()
setpriv --help 2>/dev/null | grep -e --pdeathsig >/dev/null && exit_with_parent=(setpriv --pdeathsig KILL)
start() {
  exec "${exit_with_parent[@]}" setsid "$@"
}

cleanup() {
  trap - EXIT INT TERM HUP
  log_step "cleaning up"
  for pid in "${pids[@]}"; do
    kill -CONT "$pid" 2>/dev/null || true
    kill -TERM "$pid" 2>/dev/null || true
  done
  sleep 1
  for pid in "${pids[@]}"; do
    kill -KILL "$pid" 2>/dev/null || true
  done
  wait 2>/dev/null || true
  rm -rf "$data"
}
trap cleanup EXIT
trap 'exit 130' INT TERM HUP

client=() peer=()
for i in 0 1 2; do
  client[i]=$(free_port $((12379 + i)))
  peer[i]=$(free_port $((12479 + i)))
done
web=$(free_port 10379)
initial="m0=http://127.0.0.1:${peer[0]},m1=http://127.0.0.1:${peer[1]},m2=http://127.0.0.1:${peer[2]}"
endpoints="127.0.0.1:${client[0]},127.0.0.1:${client[1]},127.0.0.1:${client[2]}"

start_member() {
  local i=$1 state=$2
  ETCD_UNSUPPORTED_ARCH=$(uname -m | sed 's/aarch64/arm64/') start etcd --name "m$i" --data-dir "$data/m$i" \
    --listen-client-urls "http://127.0.0.1:${client[i]}" --advertise-client-urls "http://127.0.0.1:${client[i]}" \
    --listen-peer-urls "http://127.0.0.1:${peer[i]}" --initial-advertise-peer-urls "http://127.0.0.1:${peer[i]}" \
    --initial-cluster "$initial" --initial-cluster-state "$state" --initial-cluster-token demo --logger zap --log-outputs stderr \
    >>"$data/m$i.log" 2>&1 &
  member[i]=$!
  pids+=("$!")
}

log_step "starting three etcd members"
member=()
for i in 0 1 2; do
  start_member $i new
done

log_step "starting the exporter"
start "${exporter[@]}" --endpoints "$endpoints" --probe.interval 1s --probe.timeout 2s --web.listen-address "127.0.0.1:$web" \
  >"$data/exporter.log" 2>&1 &
exporter_pid=$!
pids+=("$exporter_pid")
for _ in $(seq 1 150); do
  ready=$(curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:$web/-/ready" || true)
  [ "$ready" = 200 ] && break
  kill -0 "$exporter_pid" 2>/dev/null || { cat "$data/exporter.log" >&2; die "the exporter exited during startup"; }
  sleep 0.2
done
[ "$ready" = 200 ] || die "the exporter did not become ready"

metrics() { curl -s "http://127.0.0.1:$web/metrics"; }

# metric_value NAME LABEL...: prints the value of the series that has this name and all these labels.
metric_value() {
  local name=$1; shift
  local lines; lines=$(metrics | grep "^$name{" || true)
  for label in "$@"; do
    lines=$(printf '%s\n' "$lines" | grep -F "$label" || true)
  done
  printf '%s' "${lines##* }"
}

leader() {
  local i
  for i in 0 1 2; do
    [ "$(metric_value etcd_probe_member_is_leader "etcd_endpoint=\"127.0.0.1:${client[i]}\"")" = 1 ] && { echo $i; return; }
  done
  echo 0
}

# Prints one status line: each endpoint's state and either its mean put latency since the previous line or the failure reason.
print_status() {
  [ -e "$data/before" ] || : >"$data/before"
  metrics >"$data/now" || true
  awk -v endpoints="$endpoints" -v now="$(date +%T)" '
    function label(name) {
      return match($0, "[{,]" name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : ""
    }
    function put(key,   seen) {
      seen = count[key] - count_before[key]
      return reason[key] != "" ? "put: " reason[key] : seen > 0 ? sprintf("put %.1f ms", (sum[key] - sum_before[key]) / seen * 1000) : "put: waiting"
    }
    /^#/ { next }
    { file = FILENAME == ARGV[2] ? 2 : 1 }
    { name = $0; sub(/[{ ].*/, "", name) }
    name !~ /^etcd_probe_(cluster_)?(duration_seconds_(sum|count)|failures_total|endpoint_state|writable|failure_tolerance|split_brain)$/ { next }
    label("operation") != "" && label("operation") != "put" { next }
    { key = name ~ /^etcd_probe_cluster/ ? "cluster" : label("etcd_endpoint") }
    name ~ /_sum$/ { if (file == 2) sum[key] = $NF; else sum_before[key] = $NF }
    name ~ /_count$/ { if (file == 2) count[key] = $NF; else count_before[key] = $NF }
    name ~ /failures_total$/ { if (file == 2 && $NF > failures[key, label("reason")]) reason[key] = label("reason"); failures[key, label("reason")] = $NF }
    name ~ /_endpoint_state$/ && $NF == 1 { state[key] = label("state") }
    name ~ /_split_brain$/ && $NF == 1 { split_brain = label("state") }
    name ~ /_writable$/ { writable = $NF }
    name ~ /_tolerance$/ { tolerance = $NF }
    END {
      printf "%s", now
      n = split(endpoints, list, ",")
      for (i = 1; i <= n; i++) printf "  m%d %-28s", i - 1, state[list[i]] ", " put(list[i])
      printf "  cluster %s, writable %s, tolerance %s, split brain %s\n", put("cluster"), writable, tolerance, split_brain
    }' "$data/before" "$data/now"
  mv "$data/now" "$data/before"
}

cat <<T

  status page   http://127.0.0.1:$web/
  metrics       http://127.0.0.1:$web/metrics
  etcd          $endpoints
  logs          $data/exporter.log, $data/m{0,1,2}.log

  Watch the put and get latency of each endpoint and of the cluster:
    curl -s http://127.0.0.1:$web/metrics | grep -E 'duration_seconds_(count|sum).*(put|get)"'

T

if [ -n "$prometheus" ]; then
  prom=$(free_port 19090)
  cat >"$data/prometheus.yml" <<P
global: { scrape_interval: 1s }
scrape_configs:
  - job_name: kv-probe
    static_configs: [{ targets: ['127.0.0.1:$web'] }]
P
  start prometheus --config.file "$data/prometheus.yml" --storage.tsdb.path "$data/prometheus" --web.listen-address "127.0.0.1:$prom" \
    >"$data/prometheus.log" 2>&1 &
  pids+=("$!")
  log_step "Prometheus is at http://127.0.0.1:$prom; collecting 10 seconds of samples for the p99"
  sleep 10
  curl -s "http://127.0.0.1:$prom/api/v1/query" --data-urlencode \
    'query=histogram_quantile(0.99, sum by (etcd_endpoint, operation, le) (rate(etcd_probe_duration_seconds_bucket[30s])))' \
    | sed 's/{"metric":/\n/g' | sed -nE 's/.*"etcd_endpoint":"([^"]+)","operation":"([^"]+)".*"value":\[[^,]+,"([^"]+)".*/\1 \2 \3/p' \
    | sort | awk '{ printf "  p99  %-16s %-10s %s ms\n", $1, $2, $3 * 1000 }'
fi

watch_for() {
  local end=$((SECONDS + $1))
  while [ $SECONDS -lt $end ]; do
    print_status
    sleep 2
  done
}

# delay_fsync MEMBER MICROSECONDS: delays each fdatasync call of the member until the fault is repaired.
tracers=()
delay_fsync() {
  start strace -f -qq -p "${member[$1]}" -e trace=fdatasync -e "inject=fdatasync:delay_enter=$2" -o /dev/null 2>>"$data/strace.log" &
  tracers+=("$!")
  pids+=("$!")
}

# Injects the fault selected by --fault. Disk faults target the leader, which is the worst case; the other faults target a follower.
inject_fault() {
  victim=$(leader)
  [[ $fault = *-disk* ]] || victim=$(((victim + 1) % 3))
  case $fault in
    freeze)
      log_step "fault: paused m$victim (SIGSTOP); its port and connections stay open"
      kill -STOP "${member[victim]}" ;;
    degraded-disks)
      log_step "fault: delayed fdatasync by 400 ms on the leader, m$victim, and by 40 ms on the other members"
      for i in 0 1 2; do
        delay_fsync $i $((i == victim ? 400000 : 40000))
      done ;;
    hung-disk)
      log_step "fault: blocked fdatasync on the leader, m$victim; it keeps claiming leadership in its status"
      delay_fsync "$victim" 2000000000 ;; # About half an hour, which is close to strace's maximum.
    kill)
      log_step "fault: killed m$victim (SIGKILL)"
      kill -KILL "${member[victim]}"
      wait "${member[victim]}" 2>/dev/null || true ;; # Keeps bash from reporting the killed job between status lines.
  esac
}

repair_fault() {
  case $fault in
    freeze)
      log_step "repair: resuming m$victim (SIGCONT)"
      kill -CONT "${member[victim]}" ;;
    degraded-disks|hung-disk)
      [ ! -s "$data/strace.log" ] || cat "$data/strace.log" >&2
      log_step "repair: restoring the normal speed of fdatasync"
      kill -INT "${tracers[@]}" 2>/dev/null || true ;;
    kill)
      log_step "repair: restarting m$victim"
      start_member "$victim" existing ;;
  esac
}

print_report() {
  log_step "output of 'etcd-probe-exporter report':"
  "${exporter[@]}" report --url "http://127.0.0.1:$web" | sed 's/^/  /' || true
}

if [ -n "$fault" ]; then
  watch_for 4
  inject_fault
fi
if [ -n "$duration" ]; then
  watch_for "$duration"
  if [ -n "$fault" ]; then
    repair_fault
    watch_for 12
    print_report
  fi
  exit
fi
if [ -n "$fault" ]; then
  watch_for 20
  print_report
  log_step "the fault on m$victim is still active; open http://127.0.0.1:$web/ or press Ctrl-C to stop"
else
  log_step "running; press Ctrl-C to stop"
fi
while sleep 5; do
  print_status
done
