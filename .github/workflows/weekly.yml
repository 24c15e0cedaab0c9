name: Weekly

on:
  schedule:
    - cron: "17 4 * * 6"
  workflow_dispatch:
    inputs:
      seed:
        description: "The seed (default: derived from the date)"

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        part:
          - long
          - consensus
          - wallet
          - payment-model
          - exchange
          - wallet-walk
          - proofs
          - network
          - fog
          - kill
          - fuzz
          - hostile
          - monitoring
          - gramine
          - install
          - deployment
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # Some parts check out earlier releases.
          fetch-depth: 0
      - uses: ./.github/actions/run-part
        with:
          part: ${{ matrix.part }}
          tier: weekly
          seed: ${{ inputs.seed }}
