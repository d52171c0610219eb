name: CI

on:
  push:
    branches: [main]
    tags: ["*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  DOTNET_NOLOGO: "1"

jobs:
  linux:
    name: All checks on Debian
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # The tests are known to pass on Debian 12. The runner's Ubuntu has a MySQL of its own, and its package of Chromium installs a snap.
    container:
      image: debian:12
      # The tests wait for the end of orphaned processes, which needs an init process. Some create namespaces and mounts.
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined --shm-size 1g
    steps:
      - name: Install Git and what the SDK needs
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git libicu72 openssl perl procps tzdata
          # The workspace belongs to the user of the runner, but the container runs as root.
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68 # v6.0.0
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: ./test release ci
      - name: Build the archives, and test the one for this processor
        if: github.ref_type == 'tag'
        run: |
          export VERSION=$GITHUB_REF_NAME
          ./test release archive
          deploy/archive/build --server-only --arch arm64
      - name: Keep the archives for the release
        if: github.ref_type == 'tag'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: archive
          path: artifacts/productplatform-*.tar.gz
          if-no-files-found: error
      - name: Keep the logs of failed tests
        if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-logs
          path: artifacts/test-logs
          if-no-files-found: ignore

  unit-tests:
    name: Build and unit tests on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68 # v6.0.0
        with:
          global-json-file: global.json
      - run: dotnet build ProductPlatform.sln
      - run: dotnet test ProductPlatform.UnitTests --no-build
      - name: Run the operator's scripts with the system's Bash, LibreSSL and tools
        if: runner.os == 'macOS'
        env:
          REQUIRE_DEPLOY_TESTS: "1"
        run: |
          command -v kubectl || brew install kubernetes-cli
          deploy/ci/test-scripts

  # Only this job can write to the repository, and it runs no code of the repository or of its packages.
  release:
    name: Attach the archives to the release
    if: github.ref_type == 'tag'
    needs: [linux, unit-tests]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: archive
      - name: Create the release if it is missing, and upload the archives
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" productplatform-*.tar.gz --clobber
          else
            gh release create "$GITHUB_REF_NAME" productplatform-*.tar.gz --verify-tag --generate-notes
          fi
