#!/usr/bin/env bash
# Measures how much three exporters delay the clients of a member with a slow disk. docs/performance.md has the method and the results.
#   ./eng/measure-probe-cost.sh BINARY [FLAG...]     compares no exporter, the defaults and each FLAG
# It needs curl and strace, and takes about six minutes.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

[ $# -gt 0 ] || die "usage: $0 BINARY [FLAG...]"
binary=$1
setups=(none defaults "${@:2}")
duration=300
use_etcd
work=$(mktemp -d)
cleanup() {
  jobs -pr >"$work/pids"
  disown -a
  xargs -r kill -KILL <"$work/pids"
  rm -rf "$work"
}
trap cleanup EXIT

# start_cluster INDEX: starts three members, of which m2 is a slow follower, and sets clients to their URLs.
start_cluster() {
  local peers=() members='' command i
  clients=()
  for i in 0 1 2; do
    clients+=("http://127.0.0.1:$(free_port $((13000 + 100 * $1 + i)))")
    peers+=("http://127.0.0.1:$(free_port $((13003 + 100 * $1 + i)))")
    members+=${members:+,}m$i=${peers[i]}
  done
  for i in 0 1 2; do
    command=(etcd)
    if [ $i = 2 ]; then
      # With -D, the job is etcd itself. With --seccomp-bpf, its other calls run at full speed. The long timeout keeps it a follower.
      command=(strace -D -f -qq --seccomp-bpf -e trace=fdatasync -e inject=fdatasync:delay_enter=400000 -o /dev/null
        etcd --election-timeout 50000 --initial-election-tick-advance=false)
    fi
    "${command[@]}" --name m$i --data-dir "$work/$1-m$i" --initial-cluster "$members" --log-level fatal \
      --listen-client-urls "${clients[i]}" --advertise-client-urls "${clients[i]}" \
      --listen-peer-urls "${peers[i]}" --initial-advertise-peer-urls "${peers[i]}" &
  done
  curl -fs -o /dev/null --max-time 10 --retry 30 --retry-delay 1 --retry-all-errors "${clients[2]}/health" || die "etcd did not start"
}

# start_exporters INDEX [FLAG]
start_exporters() {
  local i address
  for i in 0 1 2; do
    address=127.0.0.1:$(free_port $((13006 + 100 * $1 + i)))
    "$binary" --endpoints "${clients[*]}" --web.listen-address "$address" --log.level error "${@:2}" &
    sleep 1.7 # Real exporters do not start together.
    curl -fs -o /dev/null --retry 10 --retry-delay 1 --retry-all-errors "http://$address/-/healthy" || die "the exporter did not start"
  done
}

# send SEED RATE URL...: sends a request to all URLs at random times, without waiting for earlier ones. Prints "INDEX SECONDS STATUS".
send() {
  local gap url targets=()
  for url in "${@:3}"; do targets+=(-o /dev/null "$url"); done
  while read -r gap; do
    sleep "$gap"
    curl --no-progress-meter --parallel --parallel-immediate -w '%{urlnum} %{time_total} %{http_code}\n' -d '{"key": "bG9hZA=="}' \
      "${targets[@]}" &
  done < <(awk -v seed="$1" -v rate="$2" -v duration=$duration \
    'BEGIN { srand(seed); for (i = 0; i < rate * duration; i++) print -log(1 - rand()) / rate }')
  wait
}

# All setups run at once, so that other load on the machine affects them alike.
puts=() reads=()
for index in "${!setups[@]}"; do
  start_cluster "$index"
  puts+=("${clients[0]}/v3/kv/put")
  reads+=("${clients[2]}/v3/kv/range")
  case ${setups[index]} in
    none) ;;
    defaults) start_exporters "$index" ;;
    *) start_exporters "$index" "${setups[index]}" ;;
  esac
done

send 1 2.5 "${puts[@]}" >"$work/puts" &
writer=$!
send 2 2 "${reads[@]}" >"$work/reads" &
wait $writer $!

for kind in reads puts; do
  for index in "${!setups[@]}"; do
    grep "^$index " "$work/$kind" | sort -nk 2 | awk -v name="$kind, ${setups[index]}" '
      { seconds[NR] = $2; failed += $3 != 200 }
      END { printf "%s: p50 %.3fs, p90 %.3fs, %d of %d failed\n", name, seconds[int(NR / 2)], seconds[int(NR * 0.9)], failed, NR }'
  done
done
