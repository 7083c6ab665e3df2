name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        tier: [fast, integration, e2e]
    env:
      # The runner's own browser: Ubuntu's Chromium package is a snap.
      CHROMIUM_PATH: /usr/bin/google-chrome
      SLIPWAY_E2E_PICTURES: '0'
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: ./slipway test ${{ matrix.tier }}
      - if: failure() && matrix.tier == 'e2e'
        uses: actions/upload-artifact@v6
        with:
          name: test-results
          path: test-results

  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: bin/release
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: dist/release
          if-no-files-found: error

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Start Slipway and PostgreSQL
        run: |
          printf 'POSTGRES_PASSWORD=%s\nSLIPWAY_MASTER_KEY=%s\n' "$(openssl rand -hex 24)" "$(openssl rand -base64 32)" > .env
          docker compose up --build --wait --wait-timeout 300
      - run: curl --fail-with-body --silent --show-error --max-time 30 http://127.0.0.1:7600/api/ready
      - name: Render a page
        run: curl --fail --silent --show-error --location --max-time 30 --output /dev/null http://127.0.0.1:7600/
      - run: test "$(docker compose exec -T console slipway --version)" = "$(./slipway --version)"
      - if: failure()
        run: docker compose logs

  release:
    if: github.ref_type == 'tag'
    needs: [test, package, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          name: release
          path: dist/release
      - run: bin/publish-release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
