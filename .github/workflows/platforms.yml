name: Platforms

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
  # Runs the README's two commands in a fresh clone.
  quick-start:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      # The devnet runs the commands on its standard input, and then stops.
      - name: Start the devnet and send a payment
        shell: bash
        timeout-minutes: 20
        run: |
          npm run devnet <<'COMMANDS' | tee "$RUNNER_TEMP/devnet.log"
          account new recipient
          send --from devnet-0 --to recipient --amount 12.25
          send --from devnet-1 --to recipient --amount 0.5
          account balance recipient
          COMMANDS
          # Only the balance contains the sum of both payments.
          grep -F '12.75 MOB' "$RUNNER_TEMP/devnet.log"
      - if: ${{ !cancelled() }}
        run: npm test
