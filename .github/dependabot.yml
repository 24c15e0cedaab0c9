# Container images are not listed, because they are inputs of the enclaves. See docs/internals/releasing.md.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # The delay leaves time for a compromised version to be withdrawn. It does not apply to security updates.
    cooldown:
      default-days: 7
    # An exact version must stay exact, instead of becoming a range.
    versioning-strategy: increase
    groups:
      production:
        dependency-type: production
        update-types: [minor, patch]
      development:
        dependency-type: development
        update-types: [minor, patch]
    ignore:
      # The types stay on the oldest major version of Node.js that the project supports.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
