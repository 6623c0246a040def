# Runs the CI build on each change, and the gate and the extra parts of bin/release-check every night.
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
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Install the optional clients and tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends python3-kazoo python3-pure-sasl libzookeeper-mt-dev prometheus shellcheck
          sudo DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends krb5-kdc krb5-admin-server
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: verify-reports-${{ github.run_attempt }}
          path: "**/target/*-reports/"

  parts:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - id: list
        shell: bash
        run: |
          names=$(bin/release-check --list | jq -Rnc '["gate"] + [inputs | [splits(" +")] | select(.[1] == "extra")[0]]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  nightly:
    needs: parts
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # for the released commits
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Add the repository of criu, which Ubuntu 24.04 lacks
        if: matrix.part == 'verify'
        run: command -v criu || sudo add-apt-repository -y ppa:criu/ppa
      - name: Download the scripts that no package registry has
        if: matrix.part == 'wrappers-upstream'
        shell: bash
        run: |
          mkdir -p "$RUNNER_TEMP"/check/tools/upstream/{apache,kafka,image}
          cd "$RUNNER_TEMP/check/tools/upstream"
          unpack() { curl -fsSL "https://archive.apache.org/dist/$2" | tar -xz --strip-components=1 -C "$1"; }
          unpack apache zookeeper/zookeeper-3.9.5/apache-zookeeper-3.9.5-bin.tar.gz
          unpack kafka kafka/3.9.1/kafka_2.13-3.9.1.tgz
          docker cp "$(docker create zookeeper:3.9):/docker-entrypoint.sh" image
      # Tests that create namespaces or mount file systems require root.
      - name: Run the gate or the part
        shell: bash
        run: |
          sudo chown -R root: .
          [ "$PART" = gate ] || set -- "$PART"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" bin/release-check --dir "$RUNNER_TEMP/check" "$@" | tee -a "$GITHUB_STEP_SUMMARY"
      # An archive, because artifacts do not allow every file name.
      - name: Pack the results
        if: always()
        run: |
          sudo chown -R "$USER": .
          sudo tar -czf "$PART-$GITHUB_RUN_ATTEMPT.tgz" -C "$RUNNER_TEMP/check" results
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: part-${{ matrix.part }}-${{ github.run_attempt }}
          path: "*.tgz"
