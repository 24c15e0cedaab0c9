name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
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
          - deployment
          - helm
          - monitoring
          - gramine
          - install
          - react-native
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # Some parts check out earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      # .ci/run installs the Kubernetes control plane with micromamba.
      - if: matrix.part == 'helm'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Ubuntu restricts user namespaces by default, which would skip the deployment simulation.
      - name: Allow user namespaces
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run nightly ${{ matrix.part }}
      - name: List the slowest files
        if: ${{ !cancelled() }}
        run: npm test -- --slowest
