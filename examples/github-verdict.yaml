# Tests your store at each push, on GitHub Actions. The verdict is the job's summary, and the report an artifact.
# Copy this file to .github/workflows, and replace OWNER/minos by the repository of Minos. See docs/ci.md.
name: verdict
on: [push, pull_request]

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - run: make my-store    # your build; the program takes etcd's flags and speaks its API
      - uses: OWNER/minos/.ci/action@main
        with:
          args: run --target etcd:./my-store
