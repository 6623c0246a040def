name: Toolchain
description: Installs the versions of Java, Maven and Node.js that the build requires.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
        cache: maven
    - uses: actions/setup-node@v6
      with:
        node-version: "26"
    - shell: bash
      env:
        VERSION: 3.10.3
      run: |
        curl -fsSL "https://archive.apache.org/dist/maven/maven-3/$VERSION/binaries/apache-maven-$VERSION-bin.tar.gz" | tar -xz -C "$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >> "$GITHUB_PATH"
