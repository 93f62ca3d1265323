# Runs the linters, the format check, and all tests of the level "ci". Also runs the README's commands.
name: CI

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
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # The script expects Debian's Wine and Chromium. The tests create namespaces and mounts, and need an init that reaps orphans.
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install the prerequisites of the checkout and the SDK
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git libatomic1 libicu72 procps zlib1g-dev
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The compatibility tests build earlier releases.
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run

  # What a new user does: the README's commands, on a machine that has only the SDK.
  readme:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: mcr.microsoft.com/dotnet/sdk:11.0
      options: --init
    steps:
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Run the commands of the README's first screen
        shell: bash
        run: |
          unset CI # It would enable the analyzers, and make errors of warnings.
          commands=$(sed -n '/^dotnet run /p; /^dotnet test /{p;q}' README.md)
          test -n "$commands"
          bash -ex -c "$commands"
