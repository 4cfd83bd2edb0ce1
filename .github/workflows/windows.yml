name: Windows self-test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    # Windows PowerShell 5.1, which is what a fresh server has.
    shell: powershell

jobs:
  self-test:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2022, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/tools
      - name: Build the zip
        run: mvn --batch-mode --no-transfer-progress -Pquick -Pwindows-zip -pl daemon -am package
      - name: Install it and run the self-test
        run: .\deploy\windows\check\Test-Zip.ps1 -OutputFolder target\self-test -SummaryFile $env:GITHUB_STEP_SUMMARY
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: self-test-${{ matrix.os }}
          path: target/self-test
