# Part of eng/demo.sh: runs the etcd members and the exporter, and prints their status.
# shellcheck shell=bash disable=SC2034,SC2154 # The parts share the variables of the demo.

# start_member NUMBER
start_member() {
  local client_url=http://127.0.0.1:${client_ports[$1]} peer_url=http://127.0.0.1:${peer_ports[$1]}
  local command=(etcd --name "m$1" --data-dir "$data/m$1" --initial-cluster "$initial_cluster" --initial-cluster-token demo
    --listen-client-urls "$client_url" --advertise-client-urls "$client_url"
    --listen-peer-urls "$peer_url" --initial-advertise-peer-urls "$peer_url")
  if [[ $fault = *-disk* ]]; then
    start "tracer$1" "$root/eng/demo/trace-member.sh" "$data/m$1" "${command[@]}"
    await "tracer$1" "etcd member m$1 did not start" test -s "$data/m$1.pid"
  else
    start "m$1" "${command[@]}"
  fi
}

# Sets $endpoints.
start_cluster() {
  local i
  log_step "starting three etcd members"
  # An operator's shell may have the settings and the credentials of a real cluster, which etcd and the exporter would read.
  unset "${!ETCD@}"
  endpoints='' initial_cluster=''
  for i in 0 1 2; do
    client_ports[i]=$(free_port $((12379 + i)))
    peer_ports[i]=$(free_port $((12479 + i)))
    endpoints+=${endpoints:+,}127.0.0.1:${client_ports[i]}
    initial_cluster+=${initial_cluster:+,}m$i=http://127.0.0.1:${peer_ports[i]}
  done
  for i in 0 1 2; do
    start_member $i
  done
  for i in 0 1 2; do
    await "m$i" "etcd member m$i did not start" http_get "http://127.0.0.1:${client_ports[i]}/health"
  done
}

# Sets $exporter_address and $exporter_url.
start_exporter() {
  log_step "starting the exporter"
  exporter_address=127.0.0.1:$(free_port 10379)
  exporter_url=http://$exporter_address
  # Alerts take minutes, and get the default probe settings. Without them, faster probes show a fault within seconds.
  local settings=()
  [ -n "$prometheus" ] || settings=(--probe.interval 1s --probe.timeout 3s)
  start exporter "${exporter[@]}" --endpoints "$endpoints" "${settings[@]}" --web.listen-address "$exporter_address"
  await exporter "the exporter did not start" http_get "$exporter_url/-/ready"
  touch "$data/metrics.before"
}

# Sets $leader to the number of the leader, or returns 1 if the exporter reports none.
find_leader() {
  leader=$(http_get "$exporter_url/metrics" | sed -n 's/^etcd_probe_cluster_leader_info{.*leader_name="m\([0-2]\)".* 1$/\1/p')
  [ -n "$leader" ]
}

print_status() {
  http_get "$exporter_url/metrics" >"$data/metrics.now" || die_with_log exporter "the exporter does not respond"
  awk -v endpoints="$endpoints" -v now="$(date +%T)" -f "$root/eng/demo/status.awk" "$data/metrics.before" "$data/metrics.now"
  mv "$data/metrics.now" "$data/metrics.before"
}
