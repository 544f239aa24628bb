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
      - uses: actions/checkout@v4
      - run: make my-store
      - uses: actions/cache/restore@v4
        with:
          path: verdict
          key: hunt-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: hunt-
      - uses: OWNER/minos/.ci/action@main
        with:
          args: hunt --target etcd:./my-store --extend 2h
          baseline: ci/baseline.yaml
          package: ${{ vars.MINOS_PACKAGE }}
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: verdict
          key: hunt-${{ github.run_id }}-${{ github.run_attempt }}
