name: Maven
description: Puts Maven on the PATH. Debian and the runners have older versions than the build needs.

runs:
  using: composite
  steps:
    - shell: bash
      env:
        MAVEN: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        curl --silent --show-error --fail --location --retry 5 --output maven.tar.gz \
          "https://archive.apache.org/dist/maven/maven-3/$MAVEN/binaries/apache-maven-$MAVEN-bin.tar.gz"
        sha512sum --check <<<"$SHA512  maven.tar.gz"
        tar -xzf maven.tar.gz
        echo "$PWD/apache-maven-$MAVEN/bin" >>"$GITHUB_PATH"
