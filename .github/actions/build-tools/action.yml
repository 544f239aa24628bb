name: build tools
description: Installs the JDK and the Maven that Minos needs, which are newer than those of Debian 12 and of the runners.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with: {distribution: temurin, java-version: 25}
    - shell: bash
      env: {MAVEN: 3.10.3}
      run: |
        curl -fsS "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$MAVEN/apache-maven-$MAVEN-bin.tar.gz" |
          tar -xz -C "$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$MAVEN/bin" >>"$GITHUB_PATH"
