# Publishes the archives, Debian packages, .NET tool, chart and image, with checksums, an SBOM and provenance. The repository and registry
# names come from the repository that runs it. One-time setup:
#   - Enable private vulnerability reporting, which SECURITY.md refers to.
#   - To push the tool to nuget.org, add a trusted publishing policy there for this repository and release.yml. Set the repository variable
#     NUGET_USER to the nuget.org profile name.
#   - In a private repository on GitHub Enterprise Cloud, set the repository variable ATTEST to true.
#   - After the first release, make the image and the chart public in their GitHub package settings.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

env:
  REGISTRY: ghcr.io/${{ github.repository_owner }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: ./eng/release/release.sh check "$GITHUB_REF_NAME"

  test:
    needs: check
    uses: ./.github/workflows/ci.yml

  build:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # A binary that is linked on Ubuntu 24.04 needs glibc 2.38 (dotnet/runtime#123204). The package tests mount file systems.
    container:
      image: buildpack-deps:bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The upgrade tests build the previous release from the history.
          persist-credentials: false
      # The workspace belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: ./eng/release/release.sh build
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: packages
          if-no-files-found: error

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    env:
      # A private repository can store attestations only with GitHub Enterprise Cloud (https://github.com/actions/attest).
      ATTEST: ${{ !github.event.repository.private || vars.ATTEST == 'true' }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: packages
      # Trusted publishing (https://learn.microsoft.com/nuget/nuget-org/trusted-publishing). The key lasts an hour, like this job.
      # The login comes first, so that a missing policy fails the job before anything is published.
      - id: nuget
        if: vars.NUGET_USER != ''
        uses: NuGet/login@v1
        with:
          user: ${{ vars.NUGET_USER }}
      - id: push
        run: ./eng/release/release.sh push >>"$GITHUB_OUTPUT"
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_PASSWORD: ${{ github.token }}
      - name: Attest the provenance of the packages
        if: env.ATTEST == 'true'
        uses: actions/attest@v4
        with:
          subject-checksums: packages/sha256sums.txt
      - name: Attest the provenance of the image
        if: env.ATTEST == 'true'
        uses: actions/attest@v4
        with:
          subject-name: ${{ steps.push.outputs.image }}
          subject-digest: ${{ steps.push.outputs.image_digest }}
      - name: Attest the provenance of the chart
        if: env.ATTEST == 'true'
        uses: actions/attest@v4
        with:
          subject-name: ${{ steps.push.outputs.chart }}
          subject-digest: ${{ steps.push.outputs.chart_digest }}
      - run: ./eng/release/release.sh publish
        env:
          GH_TOKEN: ${{ github.token }}
          NUGET_API_KEY: ${{ steps.nuget.outputs.NUGET_API_KEY }}
