#!/usr/bin/env bash
# Mutation testing for the alert rules. Changes one operator, threshold, duration, label, grouping or severity at a time and lists the
# mutants that survive the promtool tests. A full run takes about 30 minutes. These survivors are expected:
# - max versus min over series that are always 1, or where only the alert text changes, and sum versus max in a "> 0" test
# - dropping a label that other labels imply, such as job or etcd_member
# - threshold changes that no realistic value can distinguish, such as "> 1.5" for an integer count
#   ./eng/checks/mutate-rules.sh [ALERT...]    mutate only these alerts and recording rules (default: all)
set -euo pipefail
. "$(dirname "$0")/../lib.sh"
command -v promtool >/dev/null || die "promtool not found; run ./eng/tools/install-test-tools.sh"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Splits the tests into batches in directory $1. N.test.yml holds up to 12 tests that reference the same rules.
# N.keep lists those alerts and the recording rules they depend on.
plan_rule_tests() {
  awk -v dir="$1" '
    FNR == 1 { inside = name = "" }
    FILENAME !~ /\.test\.yml$/ {
      if (/^ *- (alert|record): /) { name = $3; isRecorded[name] = $2 == "record:" } else if (/^- name: /) name = ""
      if (name != "") text[name] = text[name] $0 "\n"
      next
    }
    /^(rule_files|group_eval_order):/ { next }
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
    }' "$root"/rules/*.rules.yml "$root"/rules/tests/*.test.yml
}

# Filters the rules on standard input to those listed in file $1 and prints them as one group, with the YAML aliases
# expanded. This is only for speed. It does not change the results, because the tests evaluate the groups in the same order.
select_rules() {
  printf 'groups:\n- name: selected\n  rules:\n'
  awk -v list="$1" '
    BEGIN { while ((getline name < list) > 0) keep[name] = 1 }
    /^ *- (alert|record): / { on = $3 in keep }
    /^groups:|^- name: |^ *#/ { on = 0 }
    !/^        / { anchor = "" }
    anchor != "" { anchors[anchor] = anchors[anchor] "\n" $0 }
    $2 ~ /^&/ { anchor = substr($2, 2); anchors[anchor] = $3 }
    NF == 2 && $2 ~ /^\*/ { $0 = "      " $1 " " anchors[substr($2, 2)] }
    on { print }'
}

# Prints one line per mutant: file, line number, alert, description and mutated line. Mutates only expressions, durations and severities.
mutants() {
  awk -v file="$1" '
    function emit(description, text) { if (text != $0) print file "\t" NR "\t" alert "\t" description "\t" text }
    # Replaces each occurrence of a pattern, one at a time.
    function replace_each(description, from, to,   rest, before) {
      rest = $0; before = ""
      while (match(rest, from)) {
        emit(description, before substr(rest, 1, RSTART - 1) to substr(rest, RSTART + RLENGTH))
        before = before substr(rest, 1, RSTART + RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
      }
    }
    # Multiplies each threshold and factor by 1.5 and by 0.5, one at a time.
    function numbers(   rest, before, found, sign) {
      rest = $0; before = ""
      while (match(rest, /(> |< |>= |\* )[0-9][0-9.]*/)) {
        found = substr(rest, RSTART, RLENGTH); sign = found; sub(/[0-9.]+$/, "", sign); sub(/^[^0-9]*/, "", found)
        emit("threshold * 1.5", before substr(rest, 1, RSTART - 1) sign (found == 0 ? 1 : found * 1.5) substr(rest, RSTART + RLENGTH))
        if (found > 0) emit("threshold / 2", before substr(rest, 1, RSTART - 1) sign found / 2 substr(rest, RSTART + RLENGTH))
        before = before substr(rest, 1, RSTART + RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
      }
    }
    # Removes each grouping label, one at a time.
    function labels(   rest, before, group, n, i, j, part, kept) {
      rest = $0; before = ""
      while (match(rest, /(by|on|group_left) \([^)]*\)/)) {
        group = substr(rest, RSTART, RLENGTH); word = group; sub(/ \(.*/, "", word); sub(/^[^(]*\(/, "", group); sub(/\)$/, "", group)
        n = split(group, part, /, /)
        for (i = 1; i <= n; i++) {
          kept = ""
          for (j = 1; j <= n; j++) if (j != i) kept = kept (kept == "" ? "" : ", ") part[j]
          emit(word " without " part[i], before substr(rest, 1, RSTART - 1) word " (" kept ")" substr(rest, RSTART + RLENGTH))
        }
        before = before substr(rest, 1, RSTART + RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
      }
    }
    # Removes each alternative of a regex matcher, one at a time.
    function alternatives(   rest, before, list, n, i, j, part, kept) {
      rest = $0; before = ""
      while (match(rest, /=~"[^"]*\|[^"]*"/)) {
        list = substr(rest, RSTART + 3, RLENGTH - 4); n = split(list, part, /\|/)
        for (i = 1; i <= n; i++) {
          kept = ""
          for (j = 1; j <= n; j++) if (j != i) kept = kept (kept == "" ? "" : "|") part[j]
          emit("without " part[i], before substr(rest, 1, RSTART - 1) "=~\"" kept "\"" substr(rest, RSTART + RLENGTH))
        }
        before = before substr(rest, 1, RSTART + RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
      }
    }
    function seconds(t,   n) { n = t + 0; return t ~ /ms$/ ? n / 1000 : t ~ /s$/ ? n : t ~ /m$/ ? n * 60 : t ~ /h$/ ? n * 3600 : n * 86400 }
    /^ *- (alert|record): / { alert = $3; inside = 0 }
    /^ *expr: \|-/ { inside = 1; next }
    /^ *for: / { inside = 0; emit("for * 2", "    for: " seconds($2) * 2 "s"); emit("for / 2", "    for: " int(seconds($2) / 2) "s"); next }
    /^ *labels:/ { inside = 0 }
    /^ *severity: / { emit("severity", "      severity: " ($2 == "critical" ? "warning" : "critical")); next }
    inside {
      replace_each("> to <", " > ", " < "); replace_each("< to >", " < ", " > "); replace_each(">= to <", " >= ", " < "); replace_each("== to !=", " == ", " != ")
      replace_each("and to or", "(^| )and ", " or "); replace_each("unless to and", "(^| )unless ", " and "); replace_each("or to and", "(^| )or ", " and ")
      replace_each("max to min", "max by", "min by"); replace_each("min to max", "min by", "max by"); replace_each("sum to max", "sum by", "max by")
      replace_each("matcher negated", "=\"", "!=\""); replace_each("matcher negated", "=~\"", "!~\"")
      replace_each("- to +", " - ", " + "); replace_each("/ to *", " / ", " * ")
      replace_each("offset removed", " offset [0-9]+[smh]", "")
      numbers(); labels(); alternatives()
    }' "$root/rules/$1"
}

# Tests one line of mutants() output. Prints 'killed', or a description of the surviving mutant.
test_mutant() {
  local file line name description text mutant_dir test rule_file target_line
  IFS=$'\t' read -r file line name description text <<<"$1"
  mutant_dir=$(mktemp -d -p "$work")
  for rule_file in "$root"/rules/*.rules.yml; do
    target_line=0
    [ "$(basename "$rule_file")" != "$file" ] || target_line=$line
    TEXT=$text awk -v line="$target_line" 'FNR == line { print ENVIRON["TEXT"]; next } { print }' "$rule_file"
  done >"$mutant_dir/all"
  for test in $(cd "$work/plan" && grep -lxF -- "$name" ./*.keep | sed 's|^./||; s|\.keep$||'); do
    select_rules "$work/plan/$test.keep" <"$mutant_dir/all" >"$mutant_dir/$test.rules.yml"
    cp "$work/plan/$test.test.yml" "$mutant_dir/"
    promtool test rules "$mutant_dir/$test.test.yml" >/dev/null 2>&1 || { rm -rf "$mutant_dir"; echo killed; return; }
  done
  rm -rf "$mutant_dir"
  printf '%s:%s %s: %s\t%s\n' "$file" "$line" "$name" "$description" "$(sed 's/^ *//' <<<"$text")"
}

TEST_EXHAUSTIVE=true "$root/eng/test.sh" PromtoolRuleTests # A test that already fails would kill every mutant.
mkdir "$work/plan"
plan_rule_tests "$work/plan"
for file in etcd-probe.rules.yml etcd-server.rules.yml etcd-probe-exporter.rules.yml; do mutants "$file"; done >"$work/mutants"
if [ $# -gt 0 ]; then
  awk -F '\t' -v wanted=" $* " 'index(wanted, " " $3 " ")' "$work/mutants" >"$work/selected"
  mv "$work/selected" "$work/mutants"
fi
[ -s "$work/mutants" ] || die "no matching alert or recording rule"
export -f test_mutant select_rules
export root work
tr '\n' '\0' <"$work/mutants" | xargs -0 -n 1 -P "$(nproc)" bash -c 'test_mutant "$1"' test_mutant >"$work/results"
grep -v '^killed$' "$work/results" | sort -V | tr '\t' '\n' | sed '2~2s/^/    /' || true
total=$(wc -l <"$work/mutants") killed=$(grep -c '^killed$' "$work/results" || true)
log_step "$total mutants, $killed killed, $((total - killed)) survived"
