# Tests each pull request on GitHub Actions. The verdict is the job's summary, and the reports are an artifact.
# Copy this file to .github/workflows, and replace OWNER/minos by the repository of Minos. See docs/ci.md.
name: verdict
on: [push, pull_request]

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - run: make my-store    # your build, which ci/pull-request.yaml names as its target
      - name: Allow power cuts, I/O faults, clock faults and full disks
        run: sudo sysctl --ignore kernel.yama.ptrace_scope=0 kernel.apparmor_restrict_unprivileged_userns=0
      - uses: OWNER/minos/.ci/action@v0.4.0
        with:
          version: 0.4.0
          args: campaign ci/pull-request.yaml
          baseline: ci/baseline.yaml
