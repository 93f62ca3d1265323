# Builds the NuGet packages and the native CLI for a tag such as v1.2.0, and attaches them to a draft release.
# A manual run is a rehearsal, which builds the same files and creates no release.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"

defaults:
  run:
    shell: bash

jobs:
  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # Otherwise global.json would select a later SDK of the runner.
        with:
          dotnet-version: 11.0.x # The latest patch of SDK 11, although global.json also accepts later versions.
      - name: Check that the tag matches the version
        if: github.ref_type == 'tag'
        run: |
          version=$(dotnet msbuild src/Failover -getProperty:VersionPrefix)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "The tag is $GITHUB_REF_NAME, but VersionPrefix is $version."; exit 1; }
      - run: dotnet pack src/Packages.slnf -c Release -o packages
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: packages/*
          if-no-files-found: error

  native:
    strategy:
      fail-fast: false
      matrix:
        # Native AOT does not compile across operating systems. A Linux executable needs the symbols of the glibc that it was built
        # with, so an older container keeps that floor below the runner's.
        include:
          - { runtime: linux-x64, os: ubuntu-24.04, container: "ubuntu:22.04" }
          - { runtime: linux-arm64, os: ubuntu-24.04-arm, container: "ubuntu:22.04" }
          - { runtime: osx-arm64, os: macos-latest }
          - { runtime: win-x64, os: windows-latest }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    env:
      RUNTIME: ${{ matrix.runtime }}
    steps:
      - name: Install the container's build tools
        if: runner.os == 'Linux'
        run: |
          apt-get update
          apt-get install -y --no-install-recommends binutils ca-certificates clang curl git libicu70 python3 zlib1g-dev
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # Otherwise global.json would select a later SDK of the runner.
        with:
          dotnet-version: 11.0.x
      - run: dotnet publish src/Failover.Cli -c Release -r "$RUNTIME" -p:NativeTool=true -o native
      - run: native/failover --version
      - name: Check that glibc 2.34 suffices
        if: runner.os == 'Linux'
        run: |
          needed=$({ objdump --dynamic-syms native/failover | grep -o 'GLIBC_[0-9.]*'; echo GLIBC_2.34; } | sort --version-sort | tail -n 1)
          [ "$needed" = GLIBC_2.34 ] || { echo "The executable needs $needed."; exit 1; }
      - if: runner.os == 'Linux'
        run: .ci/native native/failover
      - name: Archive
        run: |
          mkdir archives
          cp LICENSE native
          cd native
          if [ "$RUNNER_OS" = Windows ]; then
            7z a "../archives/failover-$RUNTIME.zip" failover.exe LICENSE THIRD-PARTY-NOTICES.txt
          else
            tar -czf "../archives/failover-$RUNTIME.tar.gz" failover LICENSE THIRD-PARTY-NOTICES.txt
          fi
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runtime }}
          path: archives/*
          if-no-files-found: error

  release:
    needs: [packages, native]
    if: github.event_name == 'push' # A manual run can also be started on a tag.
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: files
          merge-multiple: true
      - name: Create a draft release
        working-directory: files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- * > ../SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "$GITHUB_REF_NAME" --notes "" ./* ../SHA256SUMS
