name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # The README's two commands.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/maven
      - name: Build and start through Apple's java stub, without JAVA_HOME
        if: runner.os == 'macOS'
        timeout-minutes: 15
        run: env -u JAVA_HOME PATH="/usr/bin:$PATH" scenarios/orrery --version
      - run: scenarios/orrery${{ runner.os == 'Windows' && '.cmd' || '' }} run raft-leader-isolated --seed 42
      - run: mvn -B -ntp verify
        env:
          ORRERY_SLOW_TESTS: 'true'
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-${{ matrix.os }}
          path: '**/target/*-reports'

  # The arguments of .ci/run for each job: none for a change, and one part for each job every night or on request.
  parts:
    runs-on: ubuntu-latest
    outputs:
      list: ${{ steps.list.outputs.list }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: |
          case $GITHUB_EVENT_NAME in
            schedule | workflow_dispatch) echo "list=$(.ci/run list | jq -Rc 'split(" ")')" ;;
            *) echo 'list=[""]' ;;
          esac >> "$GITHUB_OUTPUT"

  checks:
    needs: parts
    name: ${{ matrix.part || 'checks' }}
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.list) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The checked-in binaries and the measured servers are Debian 12's. Namespaces and the minimal root file system need privileges.
    container:
      image: debian:12
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git procps unzip
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/maven
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Maven uses root's home directory, whatever HOME says.
      - run: |
          export HOME=~root
          git config --global --add safe.directory "$PWD"
          .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-${{ matrix.part || 'checks' }}
          path: '**/target/*-reports'
