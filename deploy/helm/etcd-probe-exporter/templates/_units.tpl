{{- /* Parses and formats numbers and durations as the exporter does. Durations are in seconds. */}}

{{- /* Converts a value to text. Helm reads the numbers in a values file as floats, which would print as 1e+08. */}}
{{- define "exporter.text" -}}
{{- if kindIs "float64" . }}{{ regexReplaceAll "\\.?0*$" (printf "%.9f" .) "" }}{{ else }}{{ toString . }}{{ end }}
{{- end }}

{{- /* Takes a kind of setting and a text. Returns the number, or nothing if the text is invalid. */}}
{{- define "exporter.parse" -}}
{{- $kind := first . }}
{{- $text := last . }}
{{- $decimal := "([0-9]+\\.?[0-9]*|\\.[0-9]+)" }}
{{- if has $kind (list "duration" "edge") }}
  {{- if and $text (regexMatch "^(0|([0-9]+y)?([0-9]+w)?([0-9]+d)?([0-9]+h)?([0-9]+m)?([0-9]+s)?([0-9]+ms)?)$" $text) }}
    {{- $units := dict "y" 31536000 "w" 604800 "d" 86400 "h" 3600 "m" 60 "s" 1 "ms" 0.001 }}
    {{- $total := 0.0 }}
    {{- range regexFindAll "[0-9]+[a-z]+" $text -1 }}
      {{- $total = addf $total (mulf (regexFind "[0-9]+" .) (get $units (regexFind "[a-z]+" .))) }}
    {{- end }}
    {{- include "exporter.text" $total }}
  {{- end }}
{{- else if eq $kind "size" }}
  {{- if regexMatch "^[0-9]+([KMG]i)?B$" $text }}
    {{- include "exporter.text" (mulf (regexFind "[0-9]+" $text) (get (dict "" 1 "K" 1024 "M" 1048576 "G" 1073741824) (regexFind "[KMG]" $text))) }}
  {{- end }}
{{- else if eq $kind "share" }}
  {{- if regexMatch (print "^" $decimal "%?$") $text }}
    {{- $ratio := divf (trimSuffix "%" $text) (ternary 100 1 (hasSuffix "%" $text)) }}
    {{- if le $ratio 1.0 }}{{ include "exporter.text" $ratio }}{{ end }}
  {{- end }}
{{- else if regexMatch (print "^" $decimal "$") $text }}
  {{- include "exporter.text" (float64 $text) }}
{{- end }}
{{- end }}

{{- /* Fails unless a numeric value is valid. Takes the value's name, its entry in files/settings.json, and its text. */}}
{{- define "exporter.checkNumber" -}}
{{- $name := index . 0 }}
{{- $setting := index . 1 }}
{{- $text := index . 2 }}
{{- $number := include "exporter.parse" (list $setting.kind $text) }}
{{- if not $number }}
  {{- $examples := dict "duration" "a duration such as 500ms, 5s or 1m30s" "edge" "a duration such as 100ms" "size" "a size such as 64MiB" "share" "a value from 0% to 100%" "number" "a number" }}
  {{- fail (printf "%s is %q, but must be %s" $name $text (get $examples $setting.kind)) }}
{{- end }}
{{- $tooLow := and (hasKey $setting "min") (lt (float64 $number) (float64 $setting.min)) (not (and $setting.allowsZero (eq $number "0"))) }}
{{- $tooHigh := and (hasKey $setting "max") (gt (float64 $number) (float64 $setting.max)) }}
{{- if or $tooLow $tooHigh (and $setting.choices (not (has (float64 $number) (default list $setting.choices)))) }}
  {{- fail (printf "%s is %q, but must be %s" $name $text $setting.limits) }}
{{- end }}
{{- end }}

{{- /* Formats seconds as a Prometheus duration, truncated to milliseconds. Years and weeks are used only if nothing remains. */}}
{{- define "exporter.duration" -}}
{{- $rest := mulf . 1000 | int64 }}
{{- if eq $rest 0 }}0s{{ end }}
{{- range list (list "y" 31536000000) (list "w" 604800000) (list "d" 86400000) (list "h" 3600000) (list "m" 60000) (list "s" 1000) (list "ms" 1) }}
  {{- if and (ge $rest (last .)) (or (eq (mod $rest (last .)) 0) (not (has (first .) (list "y" "w")))) }}
    {{- div $rest (last .) }}{{ first . }}
    {{- $rest = mod $rest (last .) }}
  {{- end }}
{{- end }}
{{- end }}

{{- /* Formats seconds for an alert description, such as "5 minutes". */}}
{{- define "exporter.durationInWords" -}}
{{- $ms := mulf . 1000 | int64 }}
{{- $unit := list " day" 86400000 }}
{{- if lt $ms 1000 }}{{ $unit = list "ms" 1 }}
{{- else if lt $ms 60000 }}{{ $unit = list "s" 1000 }}
{{- else if lt $ms 3600000 }}{{ $unit = list " minute" 60000 }}
{{- else if lt $ms 172800000 }}{{ $unit = list " hour" 3600000 }}
{{- end }}
{{- include "exporter.text" (round (divf $ms (last $unit)) 2) }}{{ first $unit }}
{{- if and (hasPrefix " " (first $unit)) (ne $ms (last $unit)) }}s{{ end }}
{{- end }}
