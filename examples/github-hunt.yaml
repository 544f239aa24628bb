# Hunts for two hours each night on GitHub Actions, and resumes the last hunt while the build is the same.
# Copy this file to .github/workflows, and replace OWNER/minos by the repository of Minos. See docs/ci.md.
name: hunt
on:
  workflow_dispatch:
  schedule:
    - cron: "0 1 * * *"

jobs:
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - run: make my-store
      - uses: actions/cache/restore@v6
        with:
          path: verdict
          key: hunt-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: hunt-
      - name: Allow power cuts, I/O faults, clock faults and full disks
        run: sudo sysctl --ignore kernel.yama.ptrace_scope=0 kernel.apparmor_restrict_unprivileged_userns=0
      - uses: OWNER/minos/.ci/action@v0.4.0
        with:
          version: 0.4.0
          args: hunt --target etcd:./my-store --extend 2h
          baseline: ci/baseline.yaml
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: verdict
          key: hunt-${{ github.run_id }}-${{ github.run_attempt }}
