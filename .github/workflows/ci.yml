name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
  schedule:
    - cron: "17 3 * * 1"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name == 'schedule' && 'schedule' || github.ref }} # a push does not cancel the scheduled run
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ github.event_name == 'schedule' && 360 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {release: bookworm, command: .ci/run}
          - {release: trixie, command: .ci/run}
          - {release: trixie, command: make long SUITE=platforms}
    # The tests use Debian's servers, clients and Chromium. They need an init process to reap the servers that they kill.
    container:
      image: buildpack-deps:${{ matrix.release }}
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@v7
      # Go reads the version from Git, and the checkout belongs to a user outside the container.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27' # its latest patch release; go.mod names the earliest
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: ${{ matrix.command }}
      # .ci/run tries a sample of each sweep, and has installed what they need.
      - if: github.event_name == 'schedule' && matrix.command == '.ci/run'
        run: make long SUITE='cores exhaustive'
        env:
          LOCKSTEP_REAL: require

  # The scheduled run also finds vulnerabilities that were published after the last push.
  vulncheck:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          check-latest: true # the runner's cached release may lack fixes to the standard library
      - run: make vulncheck

  # The commands of a first session, each in the system's own shell. They need only Go.
  first-session:
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27' # its latest patch release; go.mod names the earliest
      - run: go generate ./internal/page
      - run: go install ./cmd/lockstep
      - run: lockstep run queue
      - run: lockstep compare herd queue
      - run: lockstep page --all -o site
      - run: mkdir learner
      - run: lockstep new
        working-directory: learner
      - run: lockstep check *.star
        working-directory: learner
      - run: go mod init learner
        working-directory: learner
      - run: lockstep new --for go
        working-directory: learner
      - run: go mod tidy
        working-directory: learner
      - run: lockstep check -- go run ./lockcheck
        working-directory: learner
