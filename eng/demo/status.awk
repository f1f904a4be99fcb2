# Prints one status line of eng/demo.sh, of at most 100 columns, from the previous and the current scrape of the exporter.
# Variables: endpoints (separated by commas) and now.

function label(name) {
  if (!match($0, "[{,]" name "=\"[^\"]*\"")) return ""
  return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
}

# Returns the mean latency of the puts between the two scrapes.
function latency(target,   seconds) {
  if (failures[target] > 0) return "fail"
  if (count[target] <= 0) return "-"
  seconds = sum[target] / count[target]
  return seconds < 0.999 ? sprintf("%.0fms", seconds * 1000) : sprintf("%.1fs", seconds)
}

{ target = /^etcd_probe_cluster/ ? "cluster" : label("etcd_endpoint") }
/^etcd_probe_endpoint_state[{]/ && $NF == 1 { state[target] = label("state") }
/^etcd_probe_cluster_writable[{]/ { state[target] = $NF == 1 ? "writable" : "not writable" }

label("operation") != "put" { next }
{ change = FILENAME == ARGV[1] ? -$NF : $NF }
/^etcd_probe_(cluster_)?duration_seconds_sum[{]/ { sum[target] += change }
/^etcd_probe_(cluster_)?duration_seconds_count[{]/ { count[target] += change }
/^etcd_probe_(cluster_)?failures_total[{]/ { failures[target] += change }

END {
  printf "%s", now
  members = split(endpoints, endpoint, ",")
  for (i = 1; i <= members; i++) printf "  m%d %-19s", i - 1, state[endpoint[i]] " " latency(endpoint[i])
  printf "  %s %s\n", state["cluster"], latency("cluster")
}
