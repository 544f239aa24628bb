# Tests your store at each push, and hunts in scheduled pipelines, on GitLab CI.
# Copy this file to .gitlab-ci.yml, and replace OWNER/minos: in the include by a copy of Minos on your GitLab, and in
# the URL by the repository that publishes its releases. See docs/ci.md.
include:
  - project: OWNER/minos
    ref: v0.4.0
    file: .ci/gitlab.yml

variables:
  MINOS_VERSION: 0.4.0
  MINOS_RELEASES: https://github.com/OWNER/minos/releases/download
  MINOS_BASELINE: ci/baseline.yaml

# Your build, in your own image. The program must run in the image of the next jobs.
build:
  stage: build
  image: golang:1
  script:
    - make my-store
  artifacts:
    paths: [my-store]

verdict:
  extends: .minos
  stage: test
  script:
    - minos campaign ci/pull-request.yaml --out verdict

# Power cuts need the right to debug processes. GitLab.com's runners are privileged. In the config.toml of your own, set
# cap_add = ["SYS_PTRACE"] under [runners.docker], or privileged = true to get full and read-only disks too.
hunt:
  extends: .minos
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 3 hours
  cache:
    key: minos-hunt
    paths: [verdict/]
  script:
    - apt-get update -q && apt-get install -qy e2fsprogs xfsprogs    # for read-only disks
    - minos hunt --target etcd:./my-store --extend 2h --out verdict
