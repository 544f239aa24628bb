# A template for GitLab CI. A job that extends .minos has the command minos, and publishes the directory "verdict".
# It must set MINOS_VERSION and MINOS_RELEASES, or MINOS_PACKAGE, or MINOS_URL and perhaps MINOS_REF. It may set
# MINOS_BASELINE. See docs/ci.md.
.minos:
  image: maven:3.10-eclipse-temurin-25
  timeout: 20 minutes
  cache:
    key: minos
    paths: [.minos/]
    when: always
  before_script:
    - |
      # minos_refuse MESSAGE [STATUS]: no message names a URL, since one may have a password
      minos_refuse() { echo "minos: $1" >&2; exit "${2:-254}"; }
      # minos_fetch URL FILE: only this GitLab gets the job's token, and curl drops a password at a redirect elsewhere
      minos_fetch() {
        if [ -n "${CI_SERVER_URL:-}" ] && [ "${1#"$CI_SERVER_URL"/}" != "$1" ]; then
          printf 'user = "gitlab-ci-token:%s"\n' "${CI_JOB_TOKEN:-}" |
            curl -fsL --retry 3 --max-time 300 --config - -o "$2" --url "$1" && return
        fi
        curl -fsSL --retry 3 --max-time 300 -o "$2" --url "$1"
      }
      minos_unpack() {
        if ! tar -xzf "$sources/package.tar.gz" -C "$sources" --strip-components 1 || ! [ -x "$sources/minos" ]; then
          minos_refuse "$1 does not name the tar.gz of Minos"
        fi
        export PATH="$sources:$PATH"
      }
      minos_private="a private project must have this one on its job token allowlist"
      sources=$(mktemp -d)
      if [ -n "${MINOS_VERSION:-}" ]; then
        [ -z "${MINOS_PACKAGE:-}" ] || minos_refuse "MINOS_VERSION and MINOS_PACKAGE exclude each other; remove one"
        [ -n "${MINOS_RELEASES:-}" ] || minos_refuse "MINOS_VERSION needs MINOS_RELEASES, the URL of the releases"
        minos_tag=v${MINOS_VERSION#v} minos_archive=minos-${MINOS_VERSION#v}.tar.gz
        if ! minos_fetch "${MINOS_RELEASES%/}/$minos_tag/SHA256SUMS" "$sources/SHA256SUMS" ||
          ! minos_fetch "${MINOS_RELEASES%/}/$minos_tag/$minos_archive" "$sources/package.tar.gz"; then
          minos_refuse "cannot download $minos_tag; check MINOS_VERSION and MINOS_RELEASES; $minos_private"
        fi
        minos_sum=$(sha256sum <"$sources/package.tar.gz" | cut -c -64)
        grep -qxF -e "$minos_sum  $minos_archive" -e "$minos_sum *$minos_archive" "$sources/SHA256SUMS" ||
          minos_refuse "$minos_archive does not match the release's SHA256SUMS, so it was not installed; run the job again" 255
        minos_unpack MINOS_RELEASES
      elif [ -n "${MINOS_PACKAGE:-}" ]; then
        case $MINOS_PACKAGE in
          *://*) minos_fetch "$MINOS_PACKAGE" "$sources/package.tar.gz" ||
            minos_refuse "cannot download MINOS_PACKAGE; check its URL; $minos_private" ;;
          *) cp -- "$MINOS_PACKAGE" "$sources/package.tar.gz" || minos_refuse "MINOS_PACKAGE names no file" ;;
        esac
        minos_unpack MINOS_PACKAGE
      else
        [ -n "${MINOS_URL:-}" ] || minos_refuse "set MINOS_VERSION and MINOS_RELEASES, or MINOS_PACKAGE, or MINOS_URL"
        git -C "$sources" init -q
        if [ -n "${CI_SERVER_URL:-}" ]; then
          git -C "$sources" config "credential.$CI_SERVER_URL.helper" \
            "!f() { echo username=gitlab-ci-token; echo \"password=\$CI_JOB_TOKEN\"; }; f"
        fi
        GIT_TERMINAL_PROMPT=0 git -C "$sources" fetch -q --depth 1 -- "$MINOS_URL" "${MINOS_REF:-HEAD}" ||
          minos_refuse "cannot fetch the sources; check MINOS_URL and MINOS_REF; $minos_private"
        commit=$(git -C "$sources" rev-parse FETCH_HEAD)
        if [ "$commit" != "$(cat .minos/commit 2>/dev/null)" ]; then
          git -C "$sources" checkout -q FETCH_HEAD
          "$sources/minos" setup --prefix .minos
          echo "$commit" >.minos/commit
        fi
        rm -rf "$sources"
        export PATH="$PWD/.minos/bin:$PATH"
      fi
      # Adds the baseline unless the command has one, and shows an error of Minos in the test report.
      minos() (
        case "$* " in
          *" --baseline "*|*" --baseline="*) ;;
          "run "*|"campaign "*|"hunt "*|"sweep "*|"merge "*|"recheck "*|"gate "*)
            set -- "$@" ${MINOS_BASELINE:+--baseline "$MINOS_BASELINE"} ;;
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
    # Most adapters are Python programs, and the image has no Python. A job that needs none must not fail here.
    - |
      command -v python3 >/dev/null ||
        DEBIAN_FRONTEND=noninteractive timeout 180 sh -c \
          'apt-get update -qq && apt-get install -qqy --no-install-recommends python3' >/dev/null ||
        echo "minos: cannot install python3; if your adapter needs it, give this job an image that has it" >&2
  artifacts:
    when: always
    paths: [verdict/]    # expose_as finds a directory only by its trailing slash
    exclude: ["verdict/**/nodes/*.data/**/*"]
    expose_as: Minos report
    reports:
      junit: [verdict/junit.xml, verdict/shard-*/junit.xml, minos-error.xml]
