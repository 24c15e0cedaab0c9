name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # A release uses no cache, so that no earlier workflow run can influence its files.
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - name: Check that the tag matches the version
        run: |
          expected="v$(node --print 'require("./package.json").version')"
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::expected the tag $expected, got $GITHUB_REF_NAME; run npm run set-version before you tag"
            exit 1
          fi
      - run: npm run package
      - run: npm run apps
      - name: Build the documentation site
        run: npm run docs -- build
        env:
          DOCS_BASE: ${{ vars.DOCS_BASE || '/' }}
          DOCS_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}
      - name: Check that the build changed no source file
        run: git diff --exit-code
      - name: Archive the web apps and the site, and write the checksums
        working-directory: dist
        run: |
          archive() {
            tar --create --gzip --file "mobilecoin-$1-${GITHUB_REF_NAME#v}.tar.gz" --directory "$2" \
              --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$(git log -1 --format=%ct)" "$3"
          }
          archive web-wallet apps wallet
          archive web-explorer apps explorer
          archive docs . docs
          cp ../deploy/install.sh .
          sha256sum -- *.tgz *.tar.gz install.sh > SHA256SUMS
          cat SHA256SUMS
      - uses: actions/upload-artifact@v6
        with:
          name: mobilecoin-ts-${{ github.ref_name }}
          path: |
            dist/*.tgz
            dist/*.tar.gz
            dist/install.sh
            dist/SHA256SUMS
          if-no-files-found: error
