# Compares Minos with its oracles each night on GitHub Actions, with a fresh seed. See CONTRIBUTING.md.
# It has not been run on GitHub's own runners.
name: deep tests
on:
  workflow_dispatch:
  schedule:
    - cron: "0 2 * * *"

permissions:
  contents: read

jobs:
  deep:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: debian:12                       # It has etcd 3.4.23, whose responses the tests compare with.
      options: --privileged --init -v /dev:/dev   # The comparison with ext4 needs loop devices.
    steps:
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl git \
            python3 perl etcd-server e2fsprogs xfsprogs debootstrap podman runc netavark aardvark-dns iptables iproute2 \
            docker.io nftables busybox catatonit postgresql redis-server zookeeper
          git config --global --add safe.directory '*'   # The runner's user owns the checkout, which a test clones.
      - uses: mamba-org/setup-micromamba@v3
      - run: |                               # Debian 12 has only Compose 1 and Gradle 4.
          micromamba create -y -p /opt/compose --override-channels -c conda-forge docker-compose
          micromamba create -y -p /opt/gradle --override-channels -c conda-forge --no-deps gradle=9
          printf '%s\n' /opt/compose/bin /opt/gradle/bin >>"$GITHUB_PATH"
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: ./.github/actions/build-tools
      - run: ./minos test --deep
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: deep-tests
          path: |
            target/test.log
            checker/target/disagreements
