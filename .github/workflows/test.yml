name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  default-tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: mvn --batch-mode --no-transfer-progress verify -Prelease -DskipITs -Darchive.skip
      - run: deploy/check-shell && deploy/check-javascript
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: test-reports, path: '*/target/surefire-reports'}
