name: ci

on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

jobs:
  # The README's two commands.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        java: [17, 21, 25]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: scenarios/orrery${{ runner.os == 'Windows' && '.cmd' || '' }} run raft-leader-isolated --seed 42
      - run: mvn -B -ntp verify
        env:
          ORRERY_SLOW_TESTS: 'true'

  # The default checks for each change, and all checks every night or on request.
  checks:
    runs-on: ubuntu-latest
    # The checked-in binaries and the measured servers are Debian 12's. Namespaces and the minimal root file system need privileges.
    container:
      image: debian:12
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git maven procps unzip
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            21
            25
            17
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Maven uses root's home directory, whatever HOME says.
      - run: |
          export HOME=~root
          git config --global --add safe.directory "$PWD"
          .ci/run ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'full' || '' }}
