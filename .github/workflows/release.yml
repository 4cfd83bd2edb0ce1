name: Release

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - name: Check that the tag names the version in pom.xml
        if: github.ref_type == 'tag'
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
          [[ $GITHUB_REF_NAME == "v$version" ]] || { echo "::error::pom.xml has the version $version"; exit 1; }

  windows:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2022, windows-2025]
    runs-on: ${{ matrix.os }}
    # Only the zip of Server 2025 is published. Whether the runners of 2022 can start VMs is unknown.
    continue-on-error: ${{ matrix.os == 'windows-2022' }}
    timeout-minutes: 60
    defaults:
      run:
        # Windows PowerShell 5.1, which is what a fresh server has.
        shell: powershell
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: ./.github/actions/tools
      - name: Build the zip
        run: mvn --batch-mode --no-transfer-progress -Pquick -Pwindows-zip -pl daemon -am package
      - uses: actions/upload-artifact@v7
        with:
          name: zip-${{ matrix.os }}
          path: target/drover-*-windows.zip
          if-no-files-found: error
      - name: Unpack it, inspect the runner with both logins, and run the self-test
        run: .\deploy\windows\check\Test-Zip.ps1 -OutputFolder target\results -SummaryFile $env:GITHUB_STEP_SUMMARY
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: results-${{ matrix.os }}
          path: target/results

  linux:
    if: github.ref_type == 'tag'
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # The gate needs Debian's packages, and root for network namespaces, mounts and containers.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends bzip2 ca-certificates curl git maven procps python3
      - uses: actions/checkout@v7
        # The upgrade builds the latest release.
        with: {persist-credentials: false, fetch-depth: 0}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: deploy/test --all -Dgate.tags='!campaign'
      - run: deploy/test -Dtest.tags='extended&!campaign'
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: test-reports, path: '*/target/surefire-reports'}
      - run: deploy/package && deploy/check-packages
      - uses: actions/upload-artifact@v7
        with: {name: linux-packages, path: target/packages/drover*, if-no-files-found: error}

  publish:
    needs: [windows, linux]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {name: zip-windows-2025, path: release}
      - uses: actions/download-artifact@v8
        with: {name: linux-packages, path: release}
      - uses: actions/download-artifact@v8
        with: {name: results-windows-2025, path: results}
      - name: Publish the packages, the self-test's report and their checksums
        working-directory: release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          cp ../results/report.md self-test.md
          sha256sum drover* self-test.md >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --prerelease --title "Drover ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." ./*
