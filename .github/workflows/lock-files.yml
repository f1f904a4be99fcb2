# Completes Dependabot's NuGet pull requests. Only "dotnet restore --force-evaluate" updates the lock files here (see Directory.Build.props).
# Not every version of Dependabot runs it (dependabot-core, LockFileUpdater.cs), and eng/checks/lint.sh fails with NU1004 on an outdated
# lock file.
name: Lock files

on:
  pull_request:
    paths: ["**.csproj", "**.props"]

permissions:
  contents: read

jobs:
  update:
    if: github.event.pull_request.user.login == 'dependabot[bot]' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
      actions: write
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.pull_request.head.sha }}
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      # Do not build in this job. A build would run code from the new packages before a step that can write to the repository.
      - run: dotnet restore EtcdProbeExporter.sln --force-evaluate
      - name: Push the lock files and test that commit
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          git add -- '*packages.lock.json'
          if git diff --cached --quiet; then exit 0; fi
          # The marker lets Dependabot keep rebasing the branch.
          git -c user.name='github-actions[bot]' -c user.email='41898282+github-actions[bot]@users.noreply.github.com' \
            commit -m 'Update the NuGet lock files' -m '[dependabot skip]'
          gh auth setup-git
          git push origin "HEAD:refs/heads/$GITHUB_HEAD_REF"
          # A push with the job's token does not run CI by itself, but a dispatch does. That run may not count as a required check.
          # In that case, close and reopen the pull request.
          gh workflow run ci.yml --ref "$GITHUB_HEAD_REF"
