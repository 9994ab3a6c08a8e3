name: Slow tier

on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  group:
    strategy:
      fail-fast: false
      matrix:
        group: [storage, cluster, features, upgrade, release, counterparts, console, model]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # Earlier releases are built from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v2
        with:
          # This directory is also in the path of sudo.
          micromamba-binary-path: /usr/local/bin/micromamba
      # The run ends by itself before the job's limit, and then names the classes that remain.
      - run: sudo --preserve-env=JAVA_HOME .ci/run "$GROUP" --minutes 345
        env:
          GROUP: ${{ matrix.group }}
