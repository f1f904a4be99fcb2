#!/usr/bin/env bash
# Generates tests/EtcdProbeExporter.IntegrationTests/Deploy/manifest-schema.json, which lists the fields, types and required fields of the object
# kinds in deploy/kubernetes. The source is the npm packages kubernetes-models and @kubernetes-models/prometheus-operator.
# Run it after using a new kind or field. It requires Node.js 26; the tests only read the generated file.
#   ./eng/checks/manifest-schema.sh [VERSION]    VERSION is that of @kubernetes-models/prometheus-operator
set -euo pipefail
. "$(dirname "$0")/../lib.sh"
[ "$(node -p 'parseInt(process.versions.node) >= 26')" = true ] || die "Node.js 26 or later is required"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-fund --no-audit --ignore-scripts "@kubernetes-models/prometheus-operator@${1:-6.0.0}" typescript@7 >/dev/null
cat >write.mjs <<'J'
import fs from 'node:fs';
import * as ts from 'typescript/sync';
const kinds = {
  'v1/ConfigMap': 'kubernetes-models/v1/ConfigMap',
  'v1/Pod': 'kubernetes-models/v1/Pod',
  'v1/Service': 'kubernetes-models/v1/Service',
  'apps/v1/DaemonSet': 'kubernetes-models/apps/v1/DaemonSet',
  'apps/v1/Deployment': 'kubernetes-models/apps/v1/Deployment',
  'apps/v1/StatefulSet': 'kubernetes-models/apps/v1/StatefulSet',
  'monitoring.coreos.com/v1/PrometheusRule': '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PrometheusRule',
  'monitoring.coreos.com/v1/ServiceMonitor': '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/ServiceMonitor',
  'monitoring.coreos.com/v1alpha1/ScrapeConfig': '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1alpha1/ScrapeConfig',
  'v1/PersistentVolumeClaim': 'kubernetes-models/v1/PersistentVolumeClaim',
  'v1/Secret': 'kubernetes-models/v1/Secret',
  'v1/ServiceAccount': 'kubernetes-models/v1/ServiceAccount',
  'networking.k8s.io/v1/Ingress': 'kubernetes-models/networking.k8s.io/v1/Ingress',
  'networking.k8s.io/v1/NetworkPolicy': 'kubernetes-models/networking.k8s.io/v1/NetworkPolicy',
  'policy/v1/PodDisruptionBudget': 'kubernetes-models/policy/v1/PodDisruptionBudget',
  'monitoring.coreos.com/v1alpha1/AlertmanagerConfig': '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1alpha1/AlertmanagerConfig',
};
const files = Object.values(kinds).map(file => `node_modules/${file}.d.ts`);
using api = new ts.API({ cwd: process.cwd() });
const program = api.createProgram(files, { strict: true, skipLibCheck: true });
const checker = program.getProject().checker;
const definitions = {};
const names = new Map();

// An array lists alternatives: type names or quoted literals. "#X" refers to a definition, {"[]": T} is a list and {"{}": T} is a map.
function describe(type) {
  if (type.isUnionType()) {
    const parts = type.getTypes().filter(t => !(t.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null))).map(describe);
    return [...new Set(parts.map(p => JSON.stringify(p)))].map(p => JSON.parse(p)).reduce((a, b) => [a, b].flat());
  }
  if (type.flags & ts.TypeFlags.StringLiteral) return `'${type.value}'`;
  if (type.flags & ts.TypeFlags.StringLike) return 'string';
  if (type.flags & ts.TypeFlags.NumberLike) return 'number';
  if (type.flags & ts.TypeFlags.BooleanLike) return 'boolean';
  if (checker.isArrayType(type)) return { '[]': describe(checker.getTypeArguments(type)[0]) };
  const value = type.getStringIndexType();
  if (value) return { '{}': describe(value) };
  const properties = checker.getPropertiesOfType(type);
  if (properties.length === 0) return 'any';
  if (!names.has(type)) {
    const name = type.getSymbol().name.replace(/^I(?=[A-Z])/, '');
    const uniqueName = name in definitions ? `${name}${names.size}` : name;
    names.set(type, uniqueName);
    const definition = definitions[uniqueName] = {};
    for (const p of [...properties].sort((a, b) => a.name < b.name ? -1 : 1)) definition[p.name] = describe(checker.getTypeOfSymbol(p));
    const required = properties.filter(p => !(p.flags & ts.SymbolFlags.Optional)).map(p => p.name).sort();
    if (required.length) definition['!'] = required;
  }
  return `#${names.get(type)}`;
}

const roots = {};
Object.entries(kinds).forEach(([kind, file], i) => {
  const module = checker.getSymbolAtLocation(program.getSourceFile(files[i]));
  const symbol = checker.getExportsOfModule(module).find(s => s.name === `I${kind.split('/').pop()}`);
  roots[kind] = describe(checker.getDeclaredTypeOfSymbol(symbol));
});
const version = name => `${name} ${JSON.parse(fs.readFileSync(`node_modules/${name}/package.json`)).version}`;
const lines = value => Object.entries(value).map(([k, v]) => `  ${JSON.stringify(k)}: ${JSON.stringify(v)}`).join(',\n');
fs.writeFileSync(process.argv[2], `{
 "from": ${JSON.stringify(['kubernetes-models', '@kubernetes-models/prometheus-operator'].map(version))},
 "kinds": {\n${lines(roots)}\n },
 "definitions": {\n${lines(definitions)}\n }\n}\n`);
J
node write.mjs "$root/tests/EtcdProbeExporter.IntegrationTests/Deploy/manifest-schema.json"
