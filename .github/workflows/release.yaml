# Publishes the release of a tag such as v0.4.0: its files on GitHub, and ghcr.io/OWNER/minos:0.4.0 for x86-64 and ARM64.
# It has not been run on GitHub's own runners.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: ./.github/actions/build-tools
      - run: ./minos release
      - name: Check that the files have the tag's version and their checksums
        run: |
          cd target/release
          if ! [ -f "minos-${GITHUB_REF_NAME#v}.tar.gz" ]; then
            echo "the build is not the release $GITHUB_REF_NAME; the tag must have the version of the poms" >&2
            exit 1
          fi
          sha256sum --check --strict SHA256SUMS
      - uses: actions/upload-artifact@v7
        with: {name: release, path: target/release, if-no-files-found: error}

  # Each image is made from the release's .deb on its own processor, and is pushed only after a VALID run there.
  image:
    needs: files
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/download-artifact@v8
        with: {name: release, path: target/release}
      - env:
          ARCHITECTURE: ${{ matrix.architecture }}
          GH_TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-$ARCHITECTURE
          docker build --tag "$image" --file examples/Dockerfile \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" target/release
          docker run --rm "$image" run smoke
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker push "$image"

  publish:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/download-artifact@v8
        with: {name: release, path: target/release}
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "Minos ${GITHUB_REF_NAME#v}" --notes "The image is \`$image\`." target/release/*
