# Part of eng/demo.sh: runs Prometheus and Alertmanager with the shipped files, and prints alerts and notifications.
# shellcheck shell=bash disable=SC2034,SC2154 # The parts share the variables of the demo.

# Sends the example's pages to its PagerDuty receiver, which uses the notification template. receiver.pl stands in for all services.
start_alertmanager() {
  local receiver
  receiver=127.0.0.1:$(free_port 19099)
  start receiver perl "$root/eng/demo/receiver.pl" "$receiver" "$data/notifications"
  await receiver "the notification receiver did not start" test -d "$data/notifications"

  cp "$root/rules/etcd.tmpl" "$data/"
  {
    echo "global: { pagerduty_url: 'http://$receiver/pager' }"
    sed "s/receiver: pager$/receiver: pagerduty/; s/127.0.0.1:9099/$receiver/" "$root/rules/alertmanager.yml"
  } >"$data/alertmanager.yml"
  start alertmanager "$alertmanager" --config.file "$data/alertmanager.yml" --storage.path "$data/alertmanager" \
    --web.listen-address "$alertmanager_address" --cluster.listen-address ''
  await alertmanager "Alertmanager did not start" http_get "http://$alertmanager_address/-/ready"
}

start_prometheus() {
  sed "s|\.\./\.\./rules|rules|; s/exporter:10379/$exporter_address/; s/alertmanager:9093/$alertmanager_address/" \
    "$root/deploy/prometheus/prometheus.yml" >"$data/prometheus.yml"
  [ -n "$alertmanager" ] || sed -i '/^alerting:/,/^$/d' "$data/prometheus.yml"
  start prometheus prometheus --config.file "$data/prometheus.yml" --storage.tsdb.path "$data/prometheus" \
    --web.listen-address "$prometheus_address"
  await prometheus "Prometheus did not scrape the exporter and the members" are_all_targets_up

  # Prometheus spreads its first scrapes over the scrape interval. Rules that ran meanwhile would report the missing metrics.
  ln -s "$root/rules" "$data/rules"
  kill -HUP "$(pid_of prometheus)"
  await prometheus "Prometheus did not load the rules" are_rules_loaded
}

are_all_targets_up() {
  http_get "http://$prometheus_address/api/v1/query" --data-urlencode 'query=sum(up) == 4' | grep '"value"'
}

are_rules_loaded() { http_get "http://$prometheus_address/api/v1/rules" | grep '"alerting"'; }

start_alerting() {
  prometheus_address=127.0.0.1:$(free_port 19090)
  alertmanager_address=127.0.0.1:$(free_port 19093)
  if [ -n "$alertmanager" ]; then
    log_step "starting Alertmanager (http://$alertmanager_address/api/v2/alerts)"
    start_alertmanager
  else
    warn "Alertmanager is unavailable, so the demo prints Prometheus's alerts, not notifications"
  fi
  log_step "starting Prometheus (http://$prometheus_address/api/v1/alerts), and waiting for its scrapes"
  start_prometheus
}

# Indents the input, and wraps it at 100 columns.
indent() { fold --spaces --width 96 | sed 's/^/    /; s/ *$//'; }

# The last printed state of each alert, by its name, severity and member.
declare -A alert_states=()

print_alert_changes() {
  local alerts alert state description
  local -A active=()
  alerts=$(http_get "http://$prometheus_address/api/v1/alerts") || die_with_log prometheus "Prometheus does not respond"
  while IFS=$'\t' read -r alert state description; do
    active[$alert]=1
    [ "${alert_states[$alert]:-}" != "$state" ] || continue
    alert_states[$alert]=$state
    echo "$(date +%T)  alert $state: $alert"
    if [[ -z $alertmanager && $state = firing ]]; then indent <<<"$description"; fi
  done < <(jq --raw-output --from-file "$root/eng/demo/alerts.jq" <<<"$alerts")

  for alert in "${!alert_states[@]}"; do
    [ -z "${active[$alert]:-}" ] || continue
    unset 'alert_states[$alert]'
    echo "$(date +%T)  alert ended: $alert"
  done
}

# print_notification HEADING FILE JQ_FILTER
print_notification() {
  printf '\n%s  %s\n\n' "$(date +%T)" "$1"
  jq --raw-output "$3" "$2" | indent
  echo
}

print_notifications() {
  local file
  for file in "$data"/notifications/*; do
    case $file in
      *.pager) print_notification "PAGE, as PagerDuty would receive it:" "$file" '.payload | .summary, "", .custom_details.firing' ;;
      *.tickets) print_notification "TICKET:" "$file" '.alerts[] | "\(.labels.alertname) (\(.status)): \(.annotations.description)"' ;;
    esac
    rm -f "$file"
  done
}

print_alerts() {
  print_alert_changes
  print_notifications
}
