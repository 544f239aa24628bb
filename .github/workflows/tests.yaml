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
          apt-get install --yes --no-install-recommends ca-certificates git openjdk-17-jdk-headless maven python3
          git config --global --add safe.directory "$GITHUB_WORKSPACE"   # The runner's user owns the checkout.
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/setup-go@v6            # NATS needs a newer Go than Debian has.
        with: {go-version: stable, cache: false}
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      # Unlike .ci/run, this allows skips: the tests' Kubernetes needs cgroup v1, which these runners lack.
      - run: ./minos test --all
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: tests, path: target/test.log}
