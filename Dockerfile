# syntax=docker/dockerfile:1
# The -aot image includes the native toolchain that Native AOT needs.
FROM mcr.microsoft.com/dotnet/sdk:10.0-noble-aot AS build
WORKDIR /source
# Copy the project files first so that source changes do not invalidate the restore layer.
COPY global.json Directory.Build.props Directory.Packages.props .editorconfig ./
COPY src/EtcdProbeExporter.Core/EtcdProbeExporter.Core.csproj src/EtcdProbeExporter.Core/
COPY src/EtcdProbeExporter/EtcdProbeExporter.csproj src/EtcdProbeExporter/
RUN dotnet restore src/EtcdProbeExporter/EtcdProbeExporter.csproj --use-current-runtime -p:PublishAot=true
COPY eng/banned eng/banned
COPY src src
# Rules, runbooks and dashboards are embedded in the binary.
COPY rules rules
COPY grafana grafana
ARG REVISION=unknown
RUN dotnet publish src/EtcdProbeExporter/EtcdProbeExporter.csproj --configuration Release --use-current-runtime --no-restore \
    --output /app -p:PublishAot=true -p:SourceRevisionId=${REVISION}

# The chiseled image has no .NET runtime, shell or package manager. APP_UID is its non-root user.
FROM mcr.microsoft.com/dotnet/runtime-deps:10.0-noble-chiseled
WORKDIR /app
COPY --from=build /app ./
# Disable the .NET diagnostics socket so that the root file system can be read-only.
ENV DOTNET_EnableDiagnostics=0
USER $APP_UID
EXPOSE 10379
# Checks only the exporter. An etcd outage must not restart the exporter that reports it.
HEALTHCHECK --interval=10s --timeout=3s --start-period=10s CMD ["/app/etcd-probe-exporter", "healthcheck"]
ENTRYPOINT ["/app/etcd-probe-exporter"]
