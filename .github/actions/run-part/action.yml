name: Run a part
description: Prepares an Ubuntu runner, and runs one part of .ci/run in strict mode.

inputs:
  part:
    description: A tier of test files, or a part of the nightly or weekly tier.
    required: true
  tier:
    description: Either nightly or weekly. Omit it for a tier of test files.
  seed:
    description: The seed of a nightly or weekly part. By default, it is derived from the date.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 26
        cache: npm
    # .ci/run decides which programs a part needs, and installs Helm 4, Caddy, Compose and Kubernetes with micromamba.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - name: Install Gramine
      if: inputs.part == 'gramine' || inputs.part == 'long'
      shell: bash
      run: |
        release=$(lsb_release --short --codename)
        add_repository() {
          sudo curl --fail --silent --show-error --location --output "/etc/apt/keyrings/$2" "$1/$3"
          echo "deb [arch=amd64 signed-by=/etc/apt/keyrings/$2] $1 $release main" | sudo tee --append /etc/apt/sources.list.d/gramine.list
        }
        add_repository https://packages.gramineproject.io gramine.gpg "gramine-keyring-$release.gpg"
        add_repository https://download.01.org/intel-sgx/sgx_repo/ubuntu intel-sgx.asc intel-sgx-deb.key
        sudo apt-get update
        sudo apt-get install --yes 'gramine=1.9*'
    # Ubuntu restricts user namespaces by default. The deployment simulation and the full-disk tests need them.
    - name: Allow user namespaces
      shell: bash
      run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
    # Each job starts without caches or time left over from other parts, so its own timeout replaces the budget.
    - shell: bash
      env:
        TIER: ${{ inputs.tier }}
        PART: ${{ inputs.part }}
        SEED: ${{ inputs.seed }}
        # The playbook's test boots machines with several users, so it needs root.
        AS_ROOT: ${{ inputs.tier == 'weekly' && inputs.part == 'deployment' && 'yes' || '' }}
      run: ${AS_ROOT:+sudo env "PATH=$PATH"} .ci/run ${TIER:+"$TIER" --no-budget} "$PART" ${SEED:+--seed "$SEED"} --strict
    - name: List the slowest files
      if: ${{ !cancelled() }}
      shell: bash
      run: npm test -- --slowest
