name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      # In a new clone, every part is pending.
      - id: list
        shell: bash
        run: bash deploy/test --all --pending --list | jq -Rnr '"names=" + ([inputs] | tojson)' >>"$GITHUB_OUTPUT"

  test:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The parts need Debian's packages, and root for network namespaces, mounts and containers. Debian 12's Wine is too old.
    container:
      image: debian:${{ matrix.part == 'wine' && '13' || '12' }}
      options: --privileged --init
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates curl git maven procps python3
      - uses: actions/checkout@v5
        # The upgrades build earlier releases.
        with: {persist-credentials: false, fetch-depth: 0}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Debian 13's Wine needs this folder.
      - if: matrix.part == 'wine'
        run: mkdir -p /run/user/0
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      # CI=true extends the static checks of the default tier to all files, but would shorten the long parts.
      - run: CI=${{ matrix.part == 'usual' }} deploy/test ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.part }}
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
