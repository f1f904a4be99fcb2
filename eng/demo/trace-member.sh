#!/usr/bin/env bash
# Runs an etcd member for eng/demo.sh, and delays its fdatasync calls once the file PREFIX.delay holds a number of microseconds.
#   trace-member.sh PREFIX COMMAND...
# With Yama, which Ubuntu enables, an ordinary user's process may trace only its descendants (ptrace(2)). This script therefore
# starts the member, and later replaces itself with strace. The member keeps running when strace exits.
set -euo pipefail

prefix=$1
shift
"$@" >>"$prefix.log" 2>&1 &
member=$!
echo $member >"$prefix.pid"
until [ -s "$prefix.delay" ]; do sleep 0.2; done
exec strace -f -qq -p $member -e trace=fdatasync -e "inject=fdatasync:delay_enter=$(<"$prefix.delay")" -o /dev/null
