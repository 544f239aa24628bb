# A template for GitLab CI. A job that extends .minos has the command minos, and publishes the directory "verdict".
# It must set MINOS_URL to a git URL of Minos, and may set MINOS_REF to a branch, a tag or a whole commit hash.
.minos:
  image: maven:3.9-eclipse-temurin-17
  timeout: 20 minutes
  cache:
    key: minos
    paths: [.minos/]
    when: always
  before_script:
    - |
      sources=$(mktemp -d)
      git -C "$sources" init -q
      git -C "$sources" fetch -q --depth 1 -- "${MINOS_URL:?set this variable to a git URL of Minos}" "${MINOS_REF:-HEAD}"
      commit=$(git -C "$sources" rev-parse FETCH_HEAD)
      if [ "$commit" != "$(cat .minos/commit 2>/dev/null)" ]; then
        git -C "$sources" checkout -q FETCH_HEAD
        "$sources/minos" setup --prefix .minos
        echo "$commit" >.minos/commit
      fi
      rm -rf "$sources"
      export PATH="$PWD/.minos/bin:$PATH"
  artifacts:
    when: always
    paths: [verdict/]    # expose_as finds a directory only by its trailing slash
    expose_as: Minos report
    reports:
      junit: verdict/junit.xml
