# Runs the CI build on each change, and the long suites of docs/testing.md every night.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - name: Install the optional clients
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends python3-kazoo libzookeeper-mt-dev prometheus
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: verify-reports
          path: "**/target/*-reports/"

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - suite: simulation
            command: bin/matriarch simulate --for 30m --jobs 2
          - suite: matrix
            command: mvn verify -Pmatrix -pl tooling/compat,tooling/bench -am -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false
          - suite: faults
            command: mvn verify -Pfaults -pl tooling/compat -am -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false
          - suite: fuzzing
            command: mvn verify -pl server -am -Dtest='Generated*Test' -Dsurefire.failIfNoSpecifiedTests=false -Dmatriarch.minutes=2
          - suite: soak
            command: bin/matriarch soak --for 10m
          - suite: recipes
            command: bin/matriarch soak recipes && bin/matriarch soak recipes --flavor apache
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "17"
      - name: Install the optional clients and tools
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends python3-kazoo libzookeeper-mt-dev nftables
      # Tests that create network namespaces or mount small file systems are skipped without root.
      - name: Run the suite
        env:
          SUITE_COMMAND: ${{ matrix.command }}
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" sh -c "$SUITE_COMMAND"
      - name: Make the reports readable
        if: failure()
        run: sudo chown -R "$USER" .
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: ${{ matrix.suite }}-reports
          path: |
            **/target/*-reports/
            tooling/compat/target/version-matrix.txt
