# Checks all direct and transitive NuGet dependencies for known vulnerabilities.
# It is separate from ci.yml, so that a new advisory does not fail an unrelated change.
name: Audit

on:
  schedule:
    - cron: "23 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # Otherwise global.json would select a later SDK of the runner.
        with:
          dotnet-version: 11.0.x
      # Clearing the exemptions of Directory.Build.props makes errors of NU1900 (the advisories could not be downloaded)
      # and NU1901 to NU1904 (a vulnerability of any severity).
      - run: dotnet restore Failover.sln --force -p:NuGetAudit=true -p:NuGetAuditMode=all -p:WarningsNotAsErrors=
      - run: dotnet restore samples/AppHost --force -p:NuGetAudit=true -p:NuGetAuditMode=all -p:WarningsNotAsErrors=
