# Runs the demo and all test projects on each supported operating system. The full checks are in ci.yml.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    env:
      FAILOVER_TEST_LEVEL: ci
      DOTNET_NOLOGO: "1"
      DOTNET_CLI_TELEMETRY_OPTOUT: "1"
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The compatibility tests build earlier releases.
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # Otherwise global.json would select a later SDK of the runner.
        with:
          dotnet-version: 11.0.x
      - name: Build
        id: build
        run: dotnet build -c Release
      - name: Demo
        timeout-minutes: 15
        run: dotnet run -c Release --project samples/Demo
      - name: Tests
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --max-parallel-test-modules 2 --filter-not-trait Category=ExtraBuilds
