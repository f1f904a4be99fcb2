#!/usr/bin/env bash
# Runs the promtool tests of the alert rules. Each test loads only the rules that it references and their recording rules, which is about
# six times faster than the equivalent 'promtool test rules rules/tests/*.test.yml'.
#   ./eng/test-rules.sh [PROMTOOL [DIR]]      DIR contains the tests (default: rules/tests)
# eng/mutate-rules.sh sources this file.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# Splits the tests in directory $2 into batches in directory $1. N.test.yml holds up to 12 tests that reference the same rules.
# N.keep lists those alerts and the recording rules they depend on.
plan_rule_tests() {
  awk -v dir="$1" '
    FNR == 1 { inside = name = "" }
    FILENAME !~ /\.test\.yml$/ {
      if (/^ *- (alert|record): /) { name = $3; isRecorded[name] = $2 == "record:" } else if (/^  - name: /) name = ""
      if (name != "") text[name] = text[name] $0 "\n"
      next
    }
    /^rule_files:/ { next }
    /^  - name: / { inside = ++tests; headOf[tests] = head[FILENAME] }
    inside == "" { head[FILENAME] = head[FILENAME] $0 "\n"; next }
    { body[tests] = body[tests] $0 "\n" }
    function add(name,   other) {
      if (name in keep) return
      keep[name] = 1
      for (other in text) if (isRecorded[other] && index(text[name], other)) add(other)
    }
    END {
      for (test = 1; test <= tests; test++) {
        split("", keep)
        for (name in text) if (index(body[test], name)) add(name)
        batchKey = headOf[test]
        for (name in text) if (name in keep) batchKey = batchKey "\n" name
        if (batchSize[batchKey]++ % 12 == 0) {
          file[batchKey] = dir "/" ++files
          for (name in keep) print name > (file[batchKey] ".keep")
          close(file[batchKey] ".keep")
          printf "rule_files: [%d.rules.yml]\n%s", files, headOf[test] > (file[batchKey] ".test.yml")
        }
        printf "%s", body[test] >> (file[batchKey] ".test.yml")
        close(file[batchKey] ".test.yml")
      }
    }' "$root"/rules/*.rules.yml "${2:-$root/rules/tests}"/*.test.yml
}

# Filters the rules on standard input to those listed in file $1 and prints them as one group.
select_rules() {
  printf 'groups:\n  - name: selected\n    rules:\n'
  awk -v list="$1" '
    BEGIN { while ((getline name < list) > 0) keep[name] = 1 }
    /^ *- (alert|record): / { on = $3 in keep }
    /^groups:|^  - name: |^ *#/ { on = 0 }
    on { print }'
}

run_rule_test() {
  local test=$1 output
  cat "$root"/rules/*.rules.yml | select_rules "$work/$test.keep" >"$work/$test.rules.yml"
  if output=$("$promtool" test rules "$work/$test.test.yml" 2>&1); then sed -n 's/^  - name: .*/passed/p' "$work/$test.test.yml"; else printf '%s\n' "$output"; fi
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  promtool=${1:-promtool}
  command -v "$promtool" >/dev/null || die "$promtool not found; run ./eng/install-test-tools.sh"
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  plan_rule_tests "$work" ${2:+"$2"}
  export -f run_rule_test select_rules
  export root work promtool
  total=$(cat "$work"/*.test.yml | grep -c '^  - name: ')
  find "$work" -name '*.test.yml' -printf '%f\n' | cut -d. -f1 | xargs -n 1 -P "$(nproc)" bash -c 'run_rule_test "$1"' run >"$work/results"
  grep -v '^passed$' "$work/results" || true
  passed=$(grep -c '^passed$' "$work/results" || true)
  log_step "$passed of $total tests passed"
  [ "$total" -gt 0 ] && [ "$passed" = "$total" ]
fi
