# Part of eng/demo.sh: runs the servers, and removes them and their data however the demo ends.
# shellcheck shell=bash disable=SC2034,SC2154 # The parts share the variables of the demo.

# remove_all DIRECTORY: kills the processes that have a PID file there, and deletes the directory. None of them has data to save.
remove_all() {
  local pids pid
  mapfile -t pids < <(cat "$1"/*.pid 2>/dev/null)
  # The process groups include a member whose tracer has not written its PID file yet.
  kill -KILL -- "${pids[@]}" "${pids[@]/#/-}" 2>/dev/null || true
  # A process that is still exiting can create a file.
  for pid in "${pids[@]}"; do
    while is_alive "$pid"; do sleep 0.1; done
  done
  rm -rf "$1"
}

# is_alive PID: a zombie does not count, because PID 1 of a container may never reap it.
is_alive() { grep -qs '^State:\s[^ZX]' "/proc/$1/status"; }

clean_up() {
  trap '' INT TERM HUP PIPE
  log_step "cleaning up" || true # The terminal may be gone.
  remove_all "$data"
}

# Sets $data, which holds each process's NAME.log and NAME.pid.
create_data_directory() {
  data=$(mktemp -d "${TMPDIR:-/tmp}/etcd-probe-demo.XXXXXX")
  trap clean_up EXIT
  # No trap runs after SIGKILL, so another process cleans up in that case.
  export -f remove_all is_alive
  start guard bash -c 'while is_alive "$1"; do sleep 1; done; rm "$2/guard.pid"; remove_all "$2"' guard $$ "$data"
}

# start NAME COMMAND...: runs COMMAND in its own session, so that Ctrl-C reaches only this script.
start() {
  TMPDIR=$data setsid "${@:2}" >>"$data/$1.log" 2>&1 &
  echo $! >"$data/$1.pid"
  disown # Keeps bash from reporting a killed job between the status lines.
}

pid_of() { cat "$data/$1.pid"; }

# stop NAME SIGNAL: the PID file is removed, because another process can get that ID.
stop() {
  kill "-$2" "$(pid_of "$1")"
  rm "$data/$1.pid"
}

# die_with_log NAME MESSAGE: shows the end of the log, which is about to be deleted.
die_with_log() {
  tail -n 5 "$data/$1.log" >&2
  die "$2"
}

# await NAME MESSAGE COMMAND...: waits until COMMAND succeeds. Stops the demo with MESSAGE if the process exits or two minutes pass.
await() {
  local name=$1 message=$2 deadline=$((SECONDS + 120))
  shift 2
  until "$@" >/dev/null 2>&1; do
    if ! is_alive "$(pid_of "$name")" || [ $SECONDS -ge $deadline ]; then
      die_with_log "$name" "$message"
    fi
    sleep 0.2
  done
}

# http_get URL [ARG...]: bypasses the user's proxy, which cannot reach this machine's loopback interface.
http_get() { curl --silent --fail --noproxy '*' --max-time 10 "$@"; }
