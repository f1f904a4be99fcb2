#!/usr/bin/env bash
# Checks the GitHub workflows with actionlint and the shell scripts with ShellCheck, and that the NuGet lock files are current.
set -euo pipefail
. "$(dirname "$0")/../lib.sh"

require_dotnet
cd "$root"
eng/tools/fetch-tools.sh actionlint shellcheck
PATH=$root/artifacts/lint:$PATH # actionlint passes the workflows' commands to ShellCheck.

failed=0
log_step "running actionlint"
actionlint || failed=1
log_step "running ShellCheck"
git ls-files -z --cached --others --exclude-standard '*.sh' .ci/run \
  | xargs -0 shellcheck --external-sources --source-path=SCRIPTDIR --severity=warning || failed=1
log_step "checking the NuGet lock files"
dotnet restore EtcdProbeExporter.sln --locked-mode -v quiet || failed=1
exit $failed
