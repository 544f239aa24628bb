# Tests your store at each push, and hunts in scheduled pipelines, on GitLab CI.
# Copy this file to .gitlab-ci.yml, and replace OWNER/minos by a copy of Minos on your GitLab. See docs/ci.md.
include:
  - project: OWNER/minos
    ref: main
    file: .ci/gitlab.yml

variables:
  MINOS_URL: $CI_SERVER_URL/OWNER/minos.git    # set MINOS_PACKAGE instead, and no job builds Minos
  MINOS_REF: main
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

hunt:
  extends: .minos
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 3 hours
  cache:
    key: minos-hunt
    paths: [.minos/, verdict/]
  script:
    - minos hunt --target etcd:./my-store --extend 2h --out verdict
