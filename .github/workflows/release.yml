name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  release:
    needs: test
    permissions:
      contents: write
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the test of "make install" clones this checkout
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27' # its latest patch release; go.mod names the earliest
          cache: false
      - run: sudo apt-get update -q && sudo apt-get install -y -q --no-install-recommends lintian
      - run: make dist-test VERSION="$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes dist/*
        env:
          GH_TOKEN: ${{ github.token }}
