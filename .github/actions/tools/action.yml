name: Tools
description: Puts a JDK, Maven and Node.js of the versions that the build needs on the PATH.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        # The packages' runtimes are linked from jmods, which Temurin leaves out.
        distribution: zulu
        java-version: '25'
    - uses: actions/setup-node@v7
      with: {node-version: '26'}
    # The runner's Maven may be older. Outside the checkout, it can still fetch its successor.
    - shell: bash
      working-directory: ${{ runner.temp }}
      env: {VERSION: 3.10.3}
      run: |
        mvn --batch-mode --quiet dependency:unpack "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" \
          -DoutputDirectory=. -DmarkersDirectory=.
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
