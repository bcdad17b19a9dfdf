name: ci

on: [push, pull_request]

permissions:
  contents: read

jobs:
  binaries:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - run: .ci/binaries
  check:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        parts: [lint, verify long]
    steps:
      - uses: actions/checkout@v4
      # The last version is the default JDK. The tests of unmodified programs use the other two.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            21
            25
            17
          cache: maven
      - run: sudo .ci/install redis-server etcd-server postgresql patroni python3-etcd python3-psycopg2
      - run: ORRERY_JDK21=$JAVA_HOME_21_X64 ORRERY_JDK25=$JAVA_HOME_25_X64 .ci/run ${{ matrix.parts }}
