#!/usr/bin/env bash
# Generates tests/EtcdProbeExporter.Tests/Grafana/panel-schema.json, which lists the properties and types of the panels that the
# dashboards use. The source is the npm package @grafana/schema. Run it when moving the dashboards to a newer Grafana.
# It requires Node.js 26; the tests only read the generated file.
#   ./eng/checks/panel-schema.sh [VERSION]
set -euo pipefail
. "$(dirname "$0")/../lib.sh"
[ "$(node -p 'parseInt(process.versions.node) >= 26')" = true ] || die "Node.js 26 or later is required"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-fund --no-audit "@grafana/schema@${1:-13.2.3}" typescript@7 >/dev/null
cat >write.mjs <<'J'
import fs from 'node:fs';
import * as ts from 'typescript/sync';
const types = 'node_modules/@grafana/schema/dist/types/';
const panels = { stat: 'stat', timeseries: 'timeseries', 'state-timeline': 'statetimeline', table: 'table', heatmap: 'heatmap' };
const files = Object.fromEntries(Object.entries(panels).map(([type, dir]) => [type, `${types}raw/composable/${dir}/panelcfg/x/types.gen.d.ts`]));
const dashboard = `${types}raw/dashboard/x/types.gen.d.ts`;
using api = new ts.API({ cwd: process.cwd() });
const program = api.createProgram([...Object.values(files), dashboard], { strict: true, skipLibCheck: true });
const checker = program.getProject().checker;

// A leaf is an array of allowed type names or quoted literals. An object maps property names to their descriptions.
function describe(type, seen) {
  if (type.isUnionType()) {
    const parts = type.getTypes().filter(t => !(t.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null))).map(t => describe(t, seen));
    return parts.reduce(merge);
  }
  if (type.flags & ts.TypeFlags.StringLiteral) return [`'${type.value}'`];
  if (type.flags & ts.TypeFlags.NumberLiteral) return ['number'];
  if (type.flags & ts.TypeFlags.StringLike) return ['string'];
  if (type.flags & ts.TypeFlags.NumberLike) return ['number'];
  if (type.flags & ts.TypeFlags.BooleanLike) return ['boolean'];
  if (checker.isArrayType(type) || checker.isTupleType(type)) return { '[]': describe(checker.getTypeArguments(type)[0], seen) };
  if (seen.includes(type) || type.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown) || type.getStringIndexType()) return ['any'];
  const properties = checker.getPropertiesOfType(type);
  if (properties.length === 0) return ['any'];
  return Object.fromEntries(properties.map(p => [p.name, describe(checker.getTypeOfSymbol(p), [...seen, type])]).sort((a, b) => a[0] < b[0] ? -1 : 1));
}

// Merges the alternatives of a union, such as value mappings and range mappings, so that the properties of either are allowed.
function merge(a, b) {
  if (Array.isArray(a) && Array.isArray(b)) return [...new Set([...a, ...b])];
  if (Array.isArray(a) || Array.isArray(b)) return ['any'];
  const both = { ...a };
  for (const [name, type] of Object.entries(b)) both[name] = name in a ? merge(a[name], type) : type;
  return both;
}

function exported(file, name) {
  const symbol = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file))).find(s => s.name === name);
  return symbol ? describe(checker.getDeclaredTypeOfSymbol(symbol), []) : {};
}

const schema = { from: `@grafana/schema ${JSON.parse(fs.readFileSync('node_modules/@grafana/schema/package.json')).version}`, panel: exported(dashboard, 'Panel') };
for (const [type, file] of Object.entries(files)) schema[type] = { options: exported(file, 'Options'), custom: exported(file, 'FieldConfig') };
fs.writeFileSync(process.argv[2], JSON.stringify(schema, null, 1) + '\n');
J
node write.mjs "$root/tests/EtcdProbeExporter.Tests/Grafana/panel-schema.json"
