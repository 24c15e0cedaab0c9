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
          node-version: 26
          package-manager-cache: false
      - name: Check that the tag matches the version
        run: |
          expected="v$(node --print 'require("./package.json").version')"
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::expected the tag $expected, got $GITHUB_REF_NAME; run npm run set-version before you tag"
            exit 1
          fi
      - run: npm run package -- --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: npm run apps
      - name: Build the documentation site
        run: npm run docs -- build
        env:
          DOCS_BASE: ${{ vars.DOCS_BASE || '/' }}
          DOCS_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}
      - name: Check that the build changed no source file
        run: git diff --exit-code
      - name: Collect the release's files, and write their checksums
        working-directory: dist
        run: |
          version=${GITHUB_REF_NAME#v}
          mkdir release
          # The other packages depend on names that are not published, and that anyone could claim on npm.
          cp "mobilecoin-ts-$version.tgz" "mobilecoin-ts-client-$version.tgz" ../deploy/install.sh release
          archive() {
            tar --create --gzip --file "release/mobilecoin-$1-$version.tar.gz" --directory "$2" \
              --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$(git log -1 --format=%ct)" "$3"
          }
          archive web-wallet apps wallet
          archive web-explorer apps explorer
          archive docs . docs
          cd release
          sha256sum -- *.tgz *.tar.gz install.sh > SHA256SUMS
          cat SHA256SUMS
      - uses: actions/upload-artifact@v6
        with:
          name: mobilecoin-ts-${{ github.ref_name }}
          path: dist/release
          if-no-files-found: error
