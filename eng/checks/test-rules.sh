#!/usr/bin/env bash
# Runs 'promtool test rules rules/tests/*.test.yml' on the rule files as shipped, with one process per test file.
#   ./eng/checks/test-rules.sh [PROMTOOL [DIR]]      DIR contains the tests (default: rules/tests)
# promtool evaluates every loaded rule at every step, so a test should load only the rule files that it needs.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

promtool=${1:-promtool}
tests=${2:-$root/rules/tests}
command -v "$promtool" >/dev/null || die "$promtool not found; run ./eng/tools/install-test-tools.sh"

# Prints 'passed' for each test in the file if all of them pass, and promtool's output otherwise.
run_test_file() {
  local output
  if output=$("$promtool" test rules "$1" 2>&1); then sed -n 's/^  - name: .*/passed/p' "$1"; else printf '%s\n' "$1" "$output"; fi
}

export -f run_test_file
export promtool
# promtool spends much of its time on garbage collection, although its heap is small.
export GOGC=${GOGC:-400}
total=$(cat "$tests"/*.test.yml | grep -c '^  - name: ')
results=$(printf '%s\0' "$tests"/*.test.yml | xargs -0 -n 1 -P "$(nproc)" bash -c 'run_test_file "$1"' run)
grep -v '^passed$' <<<"$results" || true
passed=$(grep -c '^passed$' <<<"$results" || true)
log_step "$passed of $total tests passed"
[ "$passed" = "$total" ]
