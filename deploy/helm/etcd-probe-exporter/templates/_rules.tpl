{{- /*
Applies rule settings as "etcd-probe-exporter rules" does. files/settings.json and files/rules.json are generated from the exporter's own
settings and rule templates, and a test compares the result with the output of the subcommand.
*/}}

{{- /* Copies nested values into a dict with dotted keys. Takes that dict, a key prefix and the values. */}}
{{- define "exporter.flatten" -}}
{{- $result := index . 0 }}
{{- $prefix := index . 1 }}
{{- range $key, $value := index . 2 }}
  {{- if kindIs "map" $value }}
    {{- include "exporter.flatten" (list $result (print $prefix $key ".") $value) }}
  {{- else if not (kindIs "invalid" $value) }}
    {{- $_ := set $result (print $prefix $key) (ternary $value (include "exporter.text" $value) (kindIs "slice" $value)) }}
  {{- end }}
{{- end }}
{{- end }}

{{- /* Returns JSON with the text of every rule setting, the number of every numeric one, and the custom labels. */}}
{{- define "exporter.ruleSettings" -}}
{{- if not (hasKey . "exporterRuleSettings") }}
  {{- $catalog := .Files.Get "files/settings.json" | fromJson }}
  {{- $given := dict }}
  {{- include "exporter.flatten" (list $given "" (default dict .Values.prometheusRule.settings)) }}
  {{- $profile := default "default" $given.profile | toString }}
  {{- if not (hasKey $catalog.profiles $profile) }}
    {{- fail (printf "prometheusRule.settings.profile is %q, but must be one of %s" $profile (keys $catalog.profiles | sortAlpha | join ", ")) }}
  {{- end }}
  {{- $given = omit $given "profile" }}
  {{- /* ALERT.enabled and ALERT.severity apply to each rule of that name that has no key of its own. */}}
  {{- range $key, $text := deepCopy $given }}
    {{- if regexMatch `^Etcd\w+\.(enabled|severity)$` $key }}
      {{- range $ruleKey := keys $catalog.rules }}
        {{- if regexMatch (printf "^%s$" (replace "." `\.\w+_` $key)) $ruleKey }}
          {{- if not (hasKey $given $ruleKey) }}{{ $_ := set $given $ruleKey $text }}{{ end }}
          {{- if not (hasKey $catalog.rules $key) }}{{ $_ := unset $given $key }}{{ end }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- range $key, $text := $given }}
    {{- include "exporter.checkRuleSetting" (list $catalog $key $text) }}
  {{- end }}

  {{- /* The chart's own choices, which explicit settings override. */}}
  {{- $overrides := deepCopy (get $catalog.profiles $profile) }}
  {{- $_ := set $overrides "EtcdProbeWatchdog.enabled" (include "exporter.hasWatchdog" .) }}
  {{- with (include "exporter.distribution" . | fromJson).electionTimeout }}
    {{- /* The rules follow the exporter's probe.election_timeout, unless the profile assumes a longer one. */}}
    {{- $cluster := (include "exporter.config" $ | fromYaml).clusters | default list | first | default dict }}
    {{- $timeout := default . ($cluster.probe).election_timeout | toString }}
    {{- include "exporter.checkNumber" (list "probe.election_timeout" $catalog.rules.election_timeout $timeout) }}
    {{- $assumed := include "exporter.parse" (list "duration" (default "0s" $overrides.election_timeout)) | float64 }}
    {{- if gt (include "exporter.parse" (list "duration" $timeout) | float64) $assumed }}{{ $_ := set $overrides "election_timeout" $timeout }}{{ end }}
  {{- end }}
  {{- range $alert, $disabled := .Values.prometheusRule.disabled }}
    {{- $keys := list }}
    {{- range $key, $setting := $catalog.rules }}
      {{- if and (eq $setting.kind "switch") (hasPrefix (print $alert ".") $key) }}{{ $keys = append $keys $key }}{{ end }}
    {{- end }}
    {{- if not $keys }}{{ fail (printf "prometheusRule.disabled.%s: no alert has this name" $alert) }}{{ end }}
    {{- range $keys }}{{ if $disabled }}{{ $_ := set $overrides . "false" }}{{ end }}{{ end }}
  {{- end }}
  {{- $interval := include "exporter.parse" (list "duration" $catalog.rules.scrape_interval.default) | float64 }}
  {{- range list .Values.serviceMonitor .Values.scrapeConfig }}
    {{- if .enabled }}{{ $interval = maxf $interval (include "exporter.parse" (list "duration" (toString .interval))) }}{{ end }}
  {{- end }}
  {{- $_ = set $overrides "scrape_interval" (include "exporter.duration" (minf $interval $catalog.rules.scrape_interval.max)) }}
  {{- with include "exporter.ingressUrl" . }}
    {{- if not $given.runbook_url }}{{ $_ := set $given "runbook_url" (print . "/runbooks/{name}") }}{{ end }}
  {{- end }}
  {{- if include "exporter.usesUserWorkloadMonitoring" . }}
    {{- /*
    The operator adds the namespace label to every recorded series (prometheus-operator, pkg/namespacelabeler). Aggregations must keep it
    too, or "recorded or aggregated" returns the same alert twice and the rule fails.
    */}}
    {{- $labels := default $catalog.rules.cluster_labels.default $given.cluster_labels | nospace | splitList "," }}
    {{- $_ := set $given "cluster_labels" (append $labels "namespace" | uniq | join ",") }}
  {{- end }}
  {{- /* The operator restricts an AlertmanagerConfig to alerts whose namespace label is the AlertmanagerConfig's namespace. */}}
  {{- if and (include "exporter.hasInhibition" .) (not (has "namespace" (default "" $given.cluster_labels | nospace | splitList ","))) }}
    {{- $namespace := default (include "exporter.namespace" .) (.Values.alertmanagerConfig).namespace }}
    {{- $_ := set $overrides "labels.namespace" $namespace }}
    {{- if ne (default $namespace (get $given "labels.namespace")) $namespace }}
      {{- fail "prometheusRule.settings.labels.namespace must equal alertmanagerConfig.namespace, or the inhibition rules would match no alert" }}
    {{- end }}
  {{- end }}
  {{- range $key, $text := $given }}{{ $_ := set $overrides $key $text }}{{ end }}
  {{- $required := list $given.required_clusters }}
  {{- range (include "exporter.config" . | fromYaml).clusters }}{{ $required = append $required (default "default" .name | include "exporter.text") }}{{ end }}
  {{- $_ = set $overrides "required_clusters" (compact $required | join ",") }}

  {{- $texts := dict }}
  {{- $numbers := dict }}
  {{- range $key, $setting := $catalog.rules }}
    {{- $_ := set $texts $key (dig $key $setting.default $overrides) }}
    {{- if has $setting.kind (list "duration" "edge" "share" "number") }}
      {{- $_ := set $numbers $key (include "exporter.parse" (list $setting.kind (get $texts $key))) }}
    {{- end }}
  {{- end }}
  {{- range $key, $setting := $catalog.rules }}
    {{- if and $setting.scalesWith (not (hasKey $overrides $key)) }}
      {{- $_ := set $numbers $key (include "exporter.text" (mulf (get $numbers $key) (get $numbers $setting.scalesWith))) }}
    {{- end }}
    {{- if and $setting.shrinksWith (not (hasKey $overrides $key)) }}
      {{- $_ := set $numbers $key (include "exporter.text" (mulf (get $numbers $key) (minf 1 (get $numbers $setting.shrinksWith)))) }}
    {{- end }}
  {{- end }}
  {{- range $key, $setting := $catalog.rules }}
    {{- if and $setting.twice (not (hasKey $overrides $key)) }}
      {{- $_ := set $numbers $key (include "exporter.text" (mulf (get $numbers $setting.twice) 2)) }}
    {{- end }}
  {{- end }}
  {{- range $key, $setting := $catalog.rules }}
    {{- with $setting.below }}
      {{- if ge (float64 (get $numbers $key)) (float64 (get $numbers .)) }}
        {{- fail (printf "prometheusRule.settings.%s is %s, but must be less than %s (%s)" $key (get $texts $key) . (get $texts .)) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $labels := dict }}
  {{- range $key, $text := $overrides }}
    {{- if and (hasPrefix "labels." $key) $text }}{{ $_ := set $labels (trimPrefix "labels." $key) $text }}{{ end }}
  {{- end }}
  {{- $_ = set . "exporterRuleSettings" (toJson (dict "texts" $texts "numbers" $numbers "labels" $labels "overrides" $overrides "given" $given "profile" $profile)) }}
{{- end }}
{{- .exporterRuleSettings }}
{{- end }}

{{- /*
The exporter's rules.values file, which makes its thresholds those of the alerts. It is empty if they already are.
*/}}
{{- define "exporter.ruleValues" -}}
{{- $settings := include "exporter.ruleSettings" . | fromJson }}
{{- $values := dict }}
{{- range $key, $text := omit $settings.given "scrape_interval" "keep_firing_for" "election_timeout" }}
  {{- if hasKey $settings.numbers $key }}{{ $_ := set $values $key $text }}{{ end }}
{{- end }}
{{- if ne $settings.profile "default" }}
  {{- $_ := set $values "profile" $settings.profile }}
  {{- $_ = set $values "election_timeout" $settings.texts.election_timeout }}
{{- end }}
{{- if or .Values.prometheusRule.enabled $settings.overrides.election_timeout }}
  {{- /* The rules assume one election timeout, but the exporter defaults to that of each cluster. */}}
  {{- range (include "exporter.config" . | fromYaml).clusters | default (list dict) }}
    {{- if ne (default "1s" (.probe).election_timeout | toString) $settings.texts.election_timeout }}
      {{- $_ := set $values "election_timeout" $settings.texts.election_timeout }}
    {{- end }}
  {{- end }}
{{- end }}
{{- with $values }}{{ toYaml . }}{{ end }}
{{- end }}

{{- /*
Returns "true" or "false". Unless the values decide, an upgrade keeps an installed EtcdProbeWatchdog, because removing it would trip a dead
man's switch. The PrometheusRule is still in the release's namespace if this upgrade moves it.
*/}}
{{- define "exporter.hasWatchdog" -}}
{{- $enabled := .Values.prometheusRule.watchdog }}
{{- if and (kindIs "invalid" $enabled) .Release.IsUpgrade .Values.prometheusRule.enabled }}
  {{- $installed := dict }}
  {{- range list .Values.prometheusRule.namespace (include "exporter.namespace" .) .Release.Namespace | compact | uniq }}
    {{- if not $installed }}{{ $installed = lookup "monitoring.coreos.com/v1" "PrometheusRule" . (include "exporter.fullname" $) }}{{ end }}
  {{- end }}
  {{- range ($installed.spec).groups }}
    {{- range .rules }}{{ if eq (toString .alert) "EtcdProbeWatchdog" }}{{ $enabled = true }}{{ end }}{{ end }}
  {{- end }}
{{- end }}
{{- default false $enabled }}
{{- end }}

{{- /* Takes the contents of files/settings.json, a key and a text. */}}
{{- define "exporter.checkRuleSetting" -}}
{{- $catalog := index . 0 }}
{{- $key := index . 1 }}
{{- $text := index . 2 }}
{{- $name := print "prometheusRule.settings." $key }}
{{- $setting := get $catalog.rules $key }}
{{- if kindIs "slice" $text }}
  {{- fail (printf "%s must be a single value, not a list" $name) }}
{{- else if and (contains "{{" $text) (not (has $key (list "probe_selector" "etcd_selector"))) }}
  {{- fail (printf "%s must not contain {{, which Prometheus would expand as a template" $name) }}
{{- else if hasPrefix "labels." $key }}
  {{- if or (not (regexMatch "^labels\\.[a-zA-Z_]\\w*$" $key)) (has (trimPrefix "labels." $key) (append $catalog.reservedLabels "etcd_cluster")) }}
    {{- fail (printf "%s: the label name is invalid or reserved by the rules" $name) }}
  {{- end }}
{{- else if not $setting }}
  {{- fail (printf "%s is unknown. \"etcd-probe-exporter rules --help\" lists the settings" $name) }}
{{- else if has $setting.kind (list "duration" "edge" "share" "number") }}
  {{- include "exporter.checkNumber" (list $name $setting $text) }}
{{- else if ne $setting.kind "names" }}
  {{- $url := `https?://[^\s"'<>\\]` }}
  {{- $matcher := `\s*[a-zA-Z_]\w*\s*(=~|!~|!=|=)\s*"([^"\\\n]|\\.)*"\s*` }}
  {{- $label := `([a-z0-9.-]+/)?[a-zA-Z0-9]([\w.-]{0,61}[a-zA-Z0-9])?=[a-zA-Z0-9]([\w.-]{0,61}[a-zA-Z0-9])?` }}
  {{- $format := get (dict
    "switch" (list "(?i)true|false" "true or false")
    "severity" (list "(?i)critical|warning|info|none" "critical, warning, info or none")
    "word" (list `[\w-]+` "a word of letters, digits, - and _")
    "matchers" (list (printf `(%s(,%s)*(,\s+)?)?` $matcher $matcher) `PromQL label matchers, such as job="etcd",env!="test"`)
    "cluster_labels" (list `([a-zA-Z_]\w*,\s*)*etcd_cluster(,\s*[a-zA-Z_]\w*)*` "a comma-separated list of labels that includes etcd_cluster")
    "object_labels" (list (printf "(%s(,%s)*)?" $label $label) "Kubernetes labels, such as release=prometheus,team=infra")
    "url" (list (printf "(%s+)?" $url) "an http:// or https:// URL without spaces or quotes")
    "runbook_url" (list (printf `(%s*\{name\}[^\s"'<>\\]*)?` $url) "an http:// or https:// URL that contains {name}")) $setting.kind }}
  {{- if not (regexMatch (printf "^(%s)$" (first $format)) $text) }}
    {{- fail (printf "%s is %q, but must be %s" $name $text (last $format)) }}
  {{- end }}
  {{- if eq $setting.kind "cluster_labels" }}
    {{- range nospace $text | splitList "," }}
      {{- if has . $catalog.reservedLabels }}{{ fail (printf "%s: %s is reserved by the rules and cannot identify a cluster" $name .) }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- /* The URL of the first Ingress host, or nothing. */}}
{{- define "exporter.ingressUrl" -}}
{{- if (.Values.ingress).enabled }}
{{- range .Values.ingress.hosts | default list | first | list | compact }}
{{- if not (hasPrefix "*" .) }}{{ ternary "http" "https" (empty $.Values.ingress.tls) }}://{{ . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Returns a "for" duration in seconds. Unless it is zero, it spans more than one scrape. Takes the numbers of the settings and a key. */}}
{{- define "exporter.forSeconds" -}}
{{- $seconds := get (first .) (last .) | float64 }}
{{- if gt $seconds 0.0 }}{{ maxf $seconds (divf (mulf (first .).scrape_interval 4) 3) }}{{ else }}0{{ end }}
{{- end }}

{{- /* Returns the value of ${KIND:ARGUMENT}. Takes the settings, the kind and the argument. The exporter's RuleTextPartKind lists the kinds. */}}
{{- define "exporter.rulePlaceholder" -}}
{{- $texts := (index . 0).texts }}
{{- $numbers := (index . 0).numbers }}
{{- $kind := index . 1 }}
{{- $argument := index . 2 }}
{{- if eq $kind "number" }}
  {{- get $numbers $argument }}
{{- else if eq $kind "percentage" }}
  {{- include "exporter.text" (round (mulf (get $numbers $argument) 100) 3) }}%
{{- else if eq $kind "duration_in_words" }}
  {{- include "exporter.durationInWords" (get $numbers $argument) }}
{{- else if eq $kind "range" "range_in_words" }}
  {{- $seconds := include "exporter.parse" (list "duration" $argument) | float64 }}
  {{- $extended := maxf $seconds (mulf $numbers.scrape_interval 4) }}
  {{- if eq $kind "range_in_words" }}{{ include "exporter.durationInWords" $extended }}
  {{- else }}{{ ternary $argument (include "exporter.duration" $extended) (eq $seconds $extended) }}{{ end }}
{{- else if eq $kind "for_in_words" }}
  {{- include "exporter.forSeconds" (list $numbers $argument) | include "exporter.durationInWords" }}
{{- else if eq $kind "bucket_bound" }}
  {{- $items := splitList "," $argument }}
  {{- $bound := last $items }}
  {{- $threshold := mulf (get $numbers (first $items)) (index $items 1) }}
  {{- range slice $items 2 | reverse }}{{ if ge (float64 .) $threshold }}{{ $bound = . }}{{ end }}{{ end }}
  {{- $bound }}
{{- else if eq $kind "labels" }}
  {{- replace "cluster_labels" (nospace $texts.cluster_labels) $argument | splitList "," | uniq | join ", " }}
{{- else if eq $kind "name_pattern" }}
  {{- $names := list }}
  {{- range get $texts $argument | splitList "," }}{{ $names = append $names (trim . | regexQuoteMeta) }}{{ end }}
  {{- compact $names | join "|" | quote }}
{{- else if eq $kind "selector" "leading_matchers" }}
  {{- with get $texts $argument | trim | trimSuffix "," }}{{ printf (ternary "{%s}" "%s," (eq $kind "selector")) . }}{{ end }}
{{- else if eq $kind "cluster_matchers" }}
  {{- nospace $texts.cluster_labels | splitList "," | uniq | join "=%q," }}=%q
{{- else if eq $kind "cluster_values" -}}
  $labels.{{ nospace $texts.cluster_labels | splitList "," | uniq | join " $labels." }}
{{- else }}
  {{- fail (printf "files/rules.json has a placeholder of the unknown kind %s" $kind) }}
{{- end }}
{{- end }}

{{- /* Returns the rule groups as YAML. In files/rules.json, "enabled", "for" and "severity" are the keys of settings. */}}
{{- define "exporter.ruleGroups" -}}
{{- $settings := include "exporter.ruleSettings" . | fromJson }}
{{- $texts := $settings.texts }}
{{- $json := .Files.Get "files/rules.json" }}
{{- range ($json | fromJson).placeholders }}
  {{- $value := include "exporter.rulePlaceholder" (prepend (splitList ":" .) $settings) }}
  {{- $json = replace (printf "${%s}" .) (toJson $value | trimPrefix `"` | trimSuffix `"`) $json }}
{{- end }}
{{- $keepFiringFor := float64 $settings.numbers.keep_firing_for }}
{{- $interval := dig "interval" "15s" .Values.prometheusRule }}
{{- $groups := ($json | fromJson).groups }}
{{- range $group := $groups }}
  {{- $rules := list }}
  {{- range $rule := $group.rules }}
    {{- if not $rule.alert }}
      {{- $rules = append $rules $rule }}
    {{- else if eq (lower (get $texts $rule.enabled)) "true" }}
      {{- with $rule.for }}{{ $_ := set $rule "for" (include "exporter.forSeconds" (list $settings.numbers .) | include "exporter.duration") }}{{ end }}
      {{- if gt $keepFiringFor 0.0 }}
        {{- $minimum := include "exporter.parse" (list "duration" (default "0s" $rule.minKeepFiringFor)) }}
        {{- $_ := set $rule "keep_firing_for" (include "exporter.duration" (maxf $keepFiringFor $minimum)) }}
      {{- end }}
      {{- $_ := set $rule.labels "severity" (get $texts (print "severity." (lower (get $texts $rule.labels.severity)))) }}
      {{- $_ := merge $rule.labels $settings.labels }}
      {{- with $texts.runbook_url }}{{ $_ := set $rule.annotations "runbook_url" (replace "{name}" $rule.alert .) }}{{ end }}
      {{- with $texts.dashboard_url }}{{ $_ := set $rule.annotations "dashboard_url" (print (regexReplaceAll "/+$" . "") $rule.dashboard) }}{{ end }}
      {{- $rules = append $rules (omit $rule "enabled" "dashboard" "minKeepFiringFor") }}
    {{- end }}
  {{- end }}
  {{- $_ := set $group "rules" $rules }}
  {{- with $interval }}{{ $_ := set $group "interval" . }}{{ end }}
{{- end }}
{{- toYaml $groups }}
{{- end }}
