#!/usr/bin/env bash
# Publishes the native (AOT) binary that the container image ships. Installs a C compiler for linking if there is none.
# Build output goes to a temporary directory, so other builds in the source tree are not affected.
#   ./eng/publish.sh DIR [amd64|arm64]     default: the host architecture; Debian amd64 can also cross-compile for arm64
set -euo pipefail
. "$(dirname "$0")/lib.sh"

[ $# = 1 ] || [ $# = 2 ] || { sed -n '4s/^# *//p' "$0" >&2; exit 2; }
require_dotnet
build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
case "$(uname -m) ${2:-}" in
"x86_64 arm64")
  install_packages gcc-aarch64-linux-gnu:aarch64-linux-gnu-gcc libc6-dev-arm64-cross:../aarch64-linux-gnu/lib/crt1.o
  # The SDK passes clang's --target to every cross compiler (TargetTriple in Microsoft.NETCore.Native.Unix.targets). gcc rejects it.
  cat >"$build/linker" <<'L'
#!/usr/bin/env bash
for argument; do
  shift
  [[ $argument == --target=* ]] || set -- "$@" "$argument"
done
exec aarch64-linux-gnu-gcc "$@"
L
  chmod +x "$build/linker"
  target=(--runtime linux-arm64 -p:CppCompilerAndLinker="$build/linker" -p:ObjCopyName=aarch64-linux-gnu-objcopy)
  ;;
"x86_64 amd64" | "aarch64 arm64" | *" ")
  install_packages g++:gcc
  target=()
  ;;
*) die "cannot build for '$2' on this machine" ;;
esac
dotnet publish "$root/src/EtcdProbeExporter" -c Release -p:PublishAot=true -o "$1" --artifacts-path "$build" -v quiet "${target[@]}"
