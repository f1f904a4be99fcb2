# Stryker mutates one project per run. See eng/checks/mutation.sh and stryker-config.yaml.
# Stryker skips a whole method if a mutant leaves a pattern variable unassigned in a later statement. Its log then says "Safe Mode".
stryker-config:
  project: EtcdProbeExporter.csproj
  configuration: Debug
  mutate:
    - Diagnostics/Advice/DisruptionGate.cs
  test-case-filter: FullyQualifiedName~DisruptionGateTests
  mutation-level: Standard
  coverage-analysis: perTest
  concurrency: 1
  additional-timeout: 5000
  reporters:
    - json
    - html
    - dots
  thresholds:
    high: 95
    low: 90
    break: 90
