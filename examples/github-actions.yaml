# A nightly campaign on eight machines of GitHub Actions, and a gate on its runs. Copy this file to .github/workflows,
# and suite.yaml and policy.yaml to the top of your repository. Replace OWNER/minos by the repository of Minos.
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
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      # Build your store here, and name it in the targets of suite.yaml and policy.yaml.
      - name: Allow power cuts, I/O faults, clock faults and full disks
        run: sudo sysctl --ignore kernel.yama.ptrace_scope=0 kernel.apparmor_restrict_unprivileged_userns=0
      - uses: OWNER/minos/.ci/action@v0.4.0
        with:
          version: 0.4.0
          args: campaign suite.yaml --shard auto --time-limit 2h
          out: campaign
          artifact: shard-${{ matrix.shard }}
        env:
          CI_NODE_INDEX: ${{ matrix.shard }}
          CI_NODE_TOTAL: ${{ strategy.job-total }}

  gate:
    needs: shard
    if: always()          # a missing shard is named in the summary
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      # This job needs the same build of your store as the shards, since --candidate compares its files.
      - uses: actions/download-artifact@v8
        with: {pattern: shard-*, path: shards}
      - uses: OWNER/minos/.ci/action@v0.4.0
        continue-on-error: true    # the gate decides: a missing run holds the release back, a waived violation does not
        with:
          version: 0.4.0
          args: merge shards
          out: whole
          artifact: whole
      - uses: OWNER/minos/.ci/action@v0.4.0
        with:
          version: 0.4.0
          args: gate policy.yaml whole --candidate suite.yaml
          out: gate
          artifact: gate
