# Part of eng/demo.sh: injects and repairs the fault that --fault selects.
# shellcheck shell=bash disable=SC2034,SC2154 # The parts share the variables of the demo.

tracers=()
tracing_error="cannot inject the fault, because strace cannot trace etcd (is ptrace allowed here?)"

# is_traced PID: returns whether every thread of the process is traced.
is_traced() { is_alive "$1" && ! grep -qs '^TracerPid:\s0$' /proc/"$1"/task/*/status; }

# delay_fsync MEMBER MICROSECONDS: delays each fdatasync call of the member until the fault is repaired. See trace-member.sh.
delay_fsync() {
  echo "$2" >"$data/m$1.delay"
  await "tracer$1" "$tracing_error" is_traced "$(pid_of "m$1")"
  tracers+=("tracer$1")
}

# Stops the demo if a disk fault has ended by itself, because a healthy cluster would then look like a missed fault.
require_tracers() {
  local tracer
  for tracer in "${tracers[@]}"; do
    is_alive "$(pid_of "$tracer")" || die_with_log "$tracer" "the fault has ended, because strace exited"
  done
}

# Sets $victim. Disk faults target the leader, which is the worst case. The other faults target a follower.
inject_fault() {
  local i
  await exporter "cannot inject the fault, because the cluster has no leader" find_leader
  victim=$leader
  [[ $fault = *-disk* ]] || victim=$(((leader + 1) % 3))
  case $fault in
    degraded-disks)
      # EtcdWalFsyncSlow pages above 500 ms. At the election timeout of one second, another member would become the leader.
      for i in 0 1 2; do
        delay_fsync $i $((i == victim ? 600000 : 40000))
      done
      log_step "fault: delayed fdatasync by 600 ms on the leader, m$victim, and by 40 ms on the other members" ;;
    hung-disk)
      delay_fsync "$victim" 2000000000 # About half an hour, which is close to strace's maximum.
      log_step "fault: blocked fdatasync on the leader, m$victim; it keeps claiming leadership in its status" ;;
    freeze)
      kill -STOP "$(pid_of "m$victim")"
      log_step "fault: paused m$victim (SIGSTOP); its port and connections stay open" ;;
    kill)
      stop "m$victim" KILL
      log_step "fault: killed m$victim (SIGKILL)" ;;
  esac
}

print_expected_alert() {
  case $fault in
    degraded-disks) log_step "with the rules' real durations, EtcdWalFsyncSlow pages in about three minutes" ;;
    hung-disk) log_step "with the rules' real durations, EtcdDiskStalled pages in about a minute" ;;
    freeze|kill) log_step "losing one member of three does not page; EtcdEndpointDown warns in about six minutes" ;;
  esac
}

repair_fault() {
  local tracer
  case $fault in
    degraded-disks|hung-disk)
      log_step "repair: restoring the normal speed of fdatasync"
      for tracer in "${tracers[@]}"; do
        stop "$tracer" TERM
      done
      tracers=() ;;
    freeze)
      log_step "repair: resuming m$victim (SIGCONT)"
      kill -CONT "$(pid_of "m$victim")" ;;
    kill)
      log_step "repair: restarting m$victim"
      start_member "$victim" ;;
  esac
}
