# The suite for pull requests. Copy this directory to the top of your repository; see docs/ci.md.
targets: [reference]      # your store, such as "etcd:./my-store" or "program:mystore.yaml"
scenarios: [faults.yaml]
seeds: 1..2
avoidKnownBugs: true
regressions: regressions
retries: 2                # an UNKNOWN run is repeated twice at most, and never passes
