# A template for GitLab CI. A job that extends .minos has the command minos, and publishes the directory "verdict".
# It must set MINOS_PACKAGE or MINOS_URL, and may set MINOS_REF and MINOS_BASELINE; see docs/ci.md.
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
      if [ -n "${MINOS_PACKAGE:-}" ]; then
        case $MINOS_PACKAGE in
          *://*) curl -fsSL --retry 3 --max-time 300 -o "$sources/package.tar.gz" --url "$MINOS_PACKAGE" ;;
          *) cp -- "$MINOS_PACKAGE" "$sources/package.tar.gz" ;;
        esac
        tar -xzf "$sources/package.tar.gz" -C "$sources" --strip-components 1
        export PATH="$sources:$PATH"
      else
        git -C "$sources" init -q
        git -C "$sources" fetch -q --depth 1 -- "${MINOS_URL:?set this variable or MINOS_PACKAGE}" "${MINOS_REF:-HEAD}"
        commit=$(git -C "$sources" rev-parse FETCH_HEAD)
        if [ "$commit" != "$(cat .minos/commit 2>/dev/null)" ]; then
          git -C "$sources" checkout -q FETCH_HEAD
          "$sources/minos" setup --prefix .minos
          echo "$commit" >.minos/commit
        fi
        rm -rf "$sources"
        export PATH="$PWD/.minos/bin:$PATH"
      fi
      # Adds the baseline, and shows an error of Minos in the test report.
      minos() (
        case ${1:-} in
          run|campaign|hunt|merge|gate) set -- "$@" ${MINOS_BASELINE:+--baseline "$MINOS_BASELINE"} ;;
        esac
        errors=$(mktemp) status=0
        set -o pipefail
        { command minos "$@" 2>&1 >&3 | tee "$errors" >&2; } 3>&1 || status=$?
        if [ $status -gt 2 ]; then
          printf '<testsuite name="minos"><testcase classname="minos" name="%s"><error>%s</error></testcase></testsuite>' \
            "Minos ended with exit code $status" \
            "$(tail -n 20 "$errors" | tr -d '\000-\010\013-\037' | sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g')" \
            >"${CI_PROJECT_DIR:-.}/minos-error.xml"
        fi
        rm "$errors"
        exit $status
      )
  artifacts:
    when: always
    paths: [verdict/]    # expose_as finds a directory only by its trailing slash
    exclude: ["verdict/**/nodes/*.data/**/*"]
    expose_as: Minos report
    reports:
      junit: [verdict/junit.xml, verdict/shard-*/junit.xml, minos-error.xml]
