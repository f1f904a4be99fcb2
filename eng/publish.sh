#!/usr/bin/env bash
# Publishes the native (AOT) binary and its THIRD-PARTY-NOTICES for the packages and the container image. Installs a C compiler for
# linking if there is none. Build output goes to a temporary directory, so other builds in the source tree are not affected.
#   ./eng/publish.sh DIR [amd64|arm64]     default: the host architecture; Debian and Ubuntu can cross-compile for the other one
set -euo pipefail
. "$(dirname "$0")/lib.sh"

[ $# = 1 ] || [ $# = 2 ] || { sed -n '4s/^# *//p' "$0" >&2; exit 2; }
case ${2:-} in
  amd64) machine=x86_64 runtime=linux-x64 ;;
  arm64) machine=aarch64 runtime=linux-arm64 ;;
  '') machine=$(uname -m) ;;
  *) die "unknown architecture '$2'; use amd64 or arm64" ;;
esac
require_dotnet
build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
target=()
if [ "$machine" = "$(uname -m)" ]; then
  command -v clang >/dev/null || install_packages g++:gcc
else
  triple=$machine-linux-gnu
  install_packages "gcc-${triple/_/-}:$triple-gcc" "libc6-dev-$2-cross:../$triple/lib/crt1.o"
  # The SDK passes clang's --target to every cross compiler (TargetTriple in Microsoft.NETCore.Native.Unix.targets). gcc rejects it.
  cat >"$build/linker" <<L
#!/usr/bin/env bash
for argument; do
  shift
  [[ \$argument == --target=* ]] || set -- "\$@" "\$argument"
done
exec $triple-gcc "\$@"
L
  chmod +x "$build/linker"
  target=(--runtime "$runtime" -p:CppCompilerAndLinker="$build/linker" -p:ObjCopyName="$triple-objcopy")
fi
# The tests run the analyzers. A new rule in a later SDK must not prevent a released version from building.
dotnet publish "$root/src/EtcdProbeExporter" -c Release -p:PublishAot=true -p:RunAnalyzers=false -o "$1" --artifacts-path "$build" \
  -v quiet "${target[@]}"
