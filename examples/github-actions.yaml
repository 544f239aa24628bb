# A campaign on eight machines of GitHub Actions, each night, and a gate on its runs. Copy this file to .github/workflows.
name: campaign
on:
  workflow_dispatch:
  schedule:
    - cron: "0 1 * * *"

jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false    # a violation in one shard does not stop the others
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17}
      - run: ./minos campaign examples/suite.yaml --shard auto --time-limit 2h --out campaign
        env:
          CI_NODE_INDEX: ${{ matrix.shard }}
          CI_NODE_TOTAL: ${{ strategy.job-total }}
      - uses: actions/upload-artifact@v4
        if: always()
        with: {name: "shard-${{ matrix.shard }}", path: campaign}

  merge:
    needs: shard
    if: always()          # a missing shard is named in the summary
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17}
      - uses: actions/download-artifact@v4
        with: {path: shards}
      - run: ./minos merge shards --out whole
        continue-on-error: true    # the gate decides: a missing run holds the release back, a waived violation does not
      - run: ./minos gate examples/policy.yaml whole --out gate
      - run: cat gate/gate.md whole/summary.md >> "$GITHUB_STEP_SUMMARY"
        if: always()
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: whole
          path: |
            whole
            gate
