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
  command:
    name: ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ contains(matrix.command, '--release') && 180 || 60 }}
    # With CI set, the tests demand the servers of Debian 12. The launcher installs them.
    container:
      image: debian:12
      # Tests kill processes, and wait until they are gone.
      options: --init --shm-size=1g
    strategy:
      fail-fast: false
      matrix:
        # Each night and on request the third tier, and for each change the rest.
        command: >-
          ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
          && '["./tidings test --release -Dtidings.releases.required=true"]'
          || '["./tidings check", "./tidings test", "./tidings test --faults", "./tidings demo --once",
          "./tidings install", "scripts/stage-release /tmp/staged"]') }}
    env:
      LANG: C.UTF-8
    steps:
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git gnupg procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          # The rehearsal of an upgrade builds earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/actions/maven
      # In a container, the cache of setup-java looks in HOME, which is not the home of Maven's user.
      - uses: actions/cache@v6
        with:
          path: |
            /root/.m2/repository/*/*
            !/root/.m2/repository/dev/tidings
          key: maven-${{ matrix.command }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.command }}-
      # For actionlint.
      - if: matrix.command == './tidings check'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # For the example beside Node.js.
      - if: contains(matrix.command, '--release')
        uses: actions/setup-node@v7
        with:
          node-version: 26
      # For the Kotlin example.
      - if: contains(matrix.command, '--release')
        uses: gradle/actions/setup-gradle@v6
        with:
          gradle-version: 9.3.1
          # The default is a commercial library.
          cache-provider: basic
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ strategy.job-index }}-${{ github.run_attempt }}
          path: |
            .tidings/*.log
            **/target/surefire-reports
            **/target/failsafe-reports
            development/e2e/target/**/*.log
          include-hidden-files: true
          retention-days: 14

  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker compose up --build --wait
      - run: docker compose run --rm tool doctor
      - if: failure()
        run: docker compose logs
