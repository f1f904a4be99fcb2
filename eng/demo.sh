#!/usr/bin/env bash
# Starts a temporary three-member etcd cluster on loopback and runs the exporter against it. It needs no root and installs nothing.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
require_linux
. "$(dirname "$0")/demo/tools.sh"
. "$(dirname "$0")/demo/processes.sh"
. "$(dirname "$0")/demo/cluster.sh"
. "$(dirname "$0")/demo/faults.sh"
. "$(dirname "$0")/demo/alerting.sh"

usage() {
  cat <<'U'
usage: ./eng/demo.sh [--fault FAULT] [--prometheus] [--duration SECONDS]

  --fault degraded-disks  delay fdatasync by 600 ms on the leader and 40 ms on the followers
  --fault hung-disk       block the leader's fdatasync; writes through it fail
  --fault freeze          pause a follower (SIGSTOP); its port stays open but it does not respond
  --fault kill            kill a follower (SIGKILL)
  --prometheus            also run Prometheus and Alertmanager, and print alerts and notifications
  --duration SECONDS      then repair the fault, print a report and exit (default: run until Ctrl-C)
U
}

fault='' prometheus='' duration=''
while [ $# -gt 0 ]; do
  case $1 in
    --fault)
      fault=${2:-}
      case $fault in
        degraded-disks|hung-disk|freeze|kill) ;;
        *) usage >&2; die "invalid --fault '$fault': expected degraded-disks, hung-disk, freeze or kill" ;;
      esac
      shift 2 ;;
    --prometheus) prometheus=1; shift ;;
    --duration) duration=${2:-}; [[ $duration =~ ^[0-9]+$ ]] || die "invalid --duration '$duration': expected a number of seconds"; shift 2 ;;
    -h|--help) usage; exit 0 ;;
    *) usage >&2; die "unknown argument '$1'" ;;
  esac
done

# watch_for SECONDS: prints the status and the alerts for that long.
status_interval=2 status_due=0
watch_for() {
  local end=$((SECONDS + 10#$1))
  while [ $SECONDS -lt $end ]; do
    require_tracers
    if [ $SECONDS -ge $status_due ]; then
      print_status
      status_due=$((SECONDS + status_interval))
    fi
    [ -z "$prometheus" ] || print_alerts
    sleep 1
  done
}

print_report() {
  log_step "output of 'etcd-probe-exporter report':"
  "${exporter[@]}" report --url "$exporter_url" | sed 's/^/  /'
}

trap 'exit 130' INT TERM HUP
require_dotnet
obtain_tools

cd "$root"
read -ra exporter <<<"${EXPORTER_PROGRAM:-}" # The tests pass the command line of a prebuilt exporter.
if [ ${#exporter[@]} = 0 ]; then
  log_step "building the exporter, which takes about a minute the first time"
  with_progress building dotnet build src/EtcdProbeExporter -c Release -v quiet -p:RunAnalyzers=false --disable-build-servers
  exporter=(dotnet "$root/src/EtcdProbeExporter/bin/Release/net11.0/etcd-probe-exporter.dll")
fi

create_data_directory
start_cluster
start_exporter
[ -z "$prometheus" ] || start_alerting

cat <<T

  status page   $exporter_url/
  metrics       $exporter_url/metrics
  etcd          $endpoints
  logs          $data/*.log

  Show the put latency, the leader, term changes and split brain:
    curl -s $exporter_url/metrics | grep -E \\
      -e '^etcd_probe_duration_seconds_(sum|count).*"put"' \\
      -e '^etcd_probe_cluster_(writable|leader_info|raft_term|term_changes|split_brain)'

  Each line below has the state and the mean put latency of the members, and then of the cluster.

T

[ -z "$prometheus" ] || status_interval=15 # Otherwise, the alerts would scroll off the screen.
if [ -n "$fault" ]; then
  watch_for 4
  inject_fault
  [ -z "$prometheus" ] || print_expected_alert
fi

if [ -n "$duration" ]; then
  watch_for "$duration"
  if [ -n "$fault" ]; then
    repair_fault
    status_interval=5 status_due=0
    watch_for 12
    print_report
  fi
  exit
fi
if [ -n "$fault" ]; then
  watch_for 20
  [ -n "$prometheus" ] || print_report
  log_step "the fault on m$victim is still active; open $exporter_url/ or press Ctrl-C to stop"
else
  log_step "running; press Ctrl-C to stop"
fi
[ -n "$prometheus" ] || status_interval=5
while true; do
  watch_for 60
done
