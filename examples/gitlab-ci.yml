# Tests your store at each push, on GitLab CI. Each check is a case in the merge request's test report.
# Copy this file to .gitlab-ci.yml, and replace OWNER/minos by a copy of Minos on your GitLab. See docs/ci.md.
include:
  - project: OWNER/minos
    ref: main
    file: .ci/gitlab.yml

# Your build, in your own image. The program takes etcd's flags, speaks its API, and must run in the next job's image.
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
  variables:
    MINOS_URL: $CI_SERVER_URL/OWNER/minos.git
    MINOS_REF: main
  script:
    - minos run --target etcd:./my-store --out verdict
