# Each push and pull request gets the fixed set. Each night, and a run by hand, gets all checks.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 70 || 200 }}
    # The scripts install packages of Debian, and the tests create network namespaces as root.
    container:
      image: debian:12
      options: --privileged --init
    env:
      LANG: C.UTF-8
      CHECKS: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 'fixed' || 'all' }}
    steps:
      - name: Install Git, Java, Maven and Python
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git maven openjdk-17-jdk-headless python3
          git config --system --add safe.directory '*'
          # Java looks for the repository of Maven in the home of root, and the scripts in HOME.
          echo MAVEN_REPOSITORY=/root/.m2/repository >>"$GITHUB_ENV"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run "$CHECKS"
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: |
            target/*.log
            **/target/*-reports
            testing/cluster-system-tests/target/processes
