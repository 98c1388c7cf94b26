# Publishes the chosen commit as a release. RELEASING.md lists the settings that it needs.
name: Release

on:
  workflow_dispatch:
    inputs:
      version:
        description: The version, such as 1.2.0 or 1.2.0-rc.1
        required: true

permissions: {}

concurrency: release

env:
  VERSION: ${{ inputs.version }}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    environment: release
    permissions:
      contents: read
    # The tests demand the servers of Debian 12, kill processes, and wait until they are gone.
    container:
      image: debian:12
      options: --init --shm-size=1g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install git and GnuPG
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git gnupg procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          # The tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/actions/maven
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # For actionlint, Gradle and the newest RabbitMQ.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v6
        with:
          path: |
            /root/.m2/repository/*/*
            !/root/.m2/repository/dev/tidings
          key: maven-release-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-release-
      - run: scripts/release "$VERSION" /tmp/release
        env:
          RELEASE_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
          RELEASE_DEVELOPER_NAME: ${{ vars.RELEASE_DEVELOPER_NAME }}
          RELEASE_DEVELOPER_EMAIL: ${{ vars.RELEASE_DEVELOPER_EMAIL }}
          RELEASE_SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
          RELEASE_SIGNING_PASSPHRASE: ${{ secrets.RELEASE_SIGNING_PASSPHRASE }}
      - uses: actions/upload-artifact@v7
        with:
          name: bundle
          path: |
            /tmp/release/bundle.zip
            /tmp/release/*-all.jar*
          if-no-files-found: error
          overwrite: true
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ github.run_attempt }}
          path: |
            .tidings/*.log
            **/target/surefire-reports
            **/target/failsafe-reports
            development/e2e/target/**/*.log
          include-hidden-files: true
          retention-days: 14

  # https://central.sonatype.org/publish/publish-portal-api/
  maven-central:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    environment: release
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: bundle
      - name: Upload the bundle, and wait until Maven Central has accepted it
        shell: bash
        env:
          PORTAL: https://central.sonatype.com/api/v1/publisher
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
        run: |
          token=$(printf '%s:%s' "${CENTRAL_USERNAME:?see RELEASING.md}" "${CENTRAL_PASSWORD:?see RELEASING.md}" | base64 -w 0)
          # The header comes from a pipe, so that the token is no argument of a process.
          post() { curl --silent --show-error --fail --request POST --header @- "$@" <<<"Authorization: Bearer $token"; }
          id=$(post --form 'bundle=@bundle.zip;type=application/octet-stream' \
            "$PORTAL/upload?name=tidings-$VERSION&publishingType=AUTOMATIC")
          echo "Deployment: $id"
          while true; do
            status=$(post --retry 5 "$PORTAL/status?id=$id")
            case $(jq -r .deploymentState <<<"$status") in
            PUBLISHING | PUBLISHED) break ;;
            FAILED) jq . <<<"$status" && exit 1 ;;
            *) sleep 10 ;;
            esac
          done

  github-release:
    needs: maven-central
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: bundle
      - name: Tag the commit, and attach the tool with its signatures
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          unzip -j bundle.zip '*/tidings-cli-*-bin.tar.gz' '*/tidings-cli-*-bin.tar.gz.asc' -d tool
          gh release create "v$VERSION" tool/* ./*-all.jar* --target "$GITHUB_SHA" --title "Tidings $VERSION" \
            --prerelease=${{ contains(inputs.version, '-') }} \
            --notes "Maven: \`dev.tidings:tidings-bom:$VERSION\`. [Changes]($GITHUB_SERVER_URL/$GH_REPO/blob/v$VERSION/CHANGELOG.md)"

  image:
    needs: maven-central
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: bundle
      - name: Build the tool's image from the released archive, and try it
        shell: bash
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/tidings-tool:$VERSION
          echo "IMAGE=$image" >>"$GITHUB_ENV"
          mkdir "$RUNNER_TEMP/tool"
          unzip -p bundle.zip '*/tidings-cli-*-bin.tar.gz' | tar -xzf - --strip-components=1 -C "$RUNNER_TEMP/tool"
          docker build --target tool --build-context "tool-files=$RUNNER_TEMP/tool" --tag "$image" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker run --rm "$image" --version | grep -F "$VERSION"
      - name: Push the image
        env:
          TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push "$IMAGE"
