# Runs all tests and the lint for each push and pull request. It has not been run on GitHub's own runners.
name: tests
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12                       # It has etcd 3.4.23, whose responses the tests compare with.
      options: --privileged --init -v /dev:/dev   # Faults need namespaces, cgroups and loop devices.
    steps:
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl git python3
          git config --global --add safe.directory "$GITHUB_WORKSPACE"   # The runner's user owns the checkout.
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/setup-go@v6
        with: {go-version: "1.27", cache: false}
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      - run: |
          micromamba create -y -p /opt/python --override-channels -c conda-forge python=3.15
          echo /opt/python/bin >>"$GITHUB_PATH"
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: ./.github/actions/build-tools
      # Unlike .ci/run, this allows skips: the tests' Kubernetes needs cgroup v1, which these runners lack.
      - run: ./minos test --all
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: tests, path: target/test.log}
