name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # The tests need Debian's packages, and root for network namespaces, mounts and containers.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates curl git maven procps python3
      - uses: actions/checkout@v5
        # The upgrade builds the latest release.
        with: {persist-credentials: false, fetch-depth: 0}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: .ci/run
      - run: deploy/test -Dtest.tags='extended&!campaign'
      - run: deploy/test ShippingIT
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: '*/target/surefire-reports'

  # jlink builds the zip's runtime on Linux, from a Windows JDK of its own version.
  windows-jdk:
    runs-on: windows-2025
    timeout-minutes: 15
    outputs:
      version: ${{ steps.java.outputs.version }}
    steps:
      - id: java
        uses: actions/setup-java@v5
        with: {distribution: zulu, java-version: '25'}
      - uses: actions/upload-artifact@v6
        with:
          name: windows-jdk
          path: ${{ steps.java.outputs.path }}
          retention-days: 1

  packages:
    needs: [test, windows-jdk]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: ./.github/actions/tools
        with:
          java-version: ${{ needs.windows-jdk.outputs.version }}
      - uses: actions/download-artifact@v7
        with:
          name: windows-jdk
          path: ${{ runner.temp }}/windows-jdk
      - run: sudo apt-get update -q && sudo apt-get install -y -q rpm go-md2man
      - run: deploy/package --windows-jdk "$RUNNER_TEMP/windows-jdk"
      - name: Check that the tag names the version in pom.xml
        run: ls "target/packages/drover-${GITHUB_REF_NAME#v}-windows.zip"
      - name: Draft a release with the packages and their checksums
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes 'See CHANGELOG.md.' target/packages/*
        env:
          GH_TOKEN: ${{ github.token }}
