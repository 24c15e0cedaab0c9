name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: [static, unit, slow, upstream, network, postgres, browser]
        shard: [1/1]
        # The network tier has the most work, so several jobs share its files.
        exclude:
          - { part: network, shard: 1/1 }
        include:
          - { part: network, shard: 1/3 }
          - { part: network, shard: 2/3 }
          - { part: network, shard: 3/3 }
    env:
      MOBILECOIN_TEST_SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/run-part
        with:
          part: ${{ matrix.part }}
