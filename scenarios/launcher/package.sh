# shellcheck shell=bash
# Makes the package and installs it or its jars, for `./minos package`, `setup`, `install` and `release`.

make_package() {
  build
  say "packaging"
  quiet_maven -DskipTests -Ppackage -pl :minos-archives -am package "$@"
  printf '%s\n' "$home/scenarios/distribution/target/"minos[-_]"$version"*.{tar.gz,deb}
}

# setup ARGS...: a checkout makes the package, which then installs itself
setup() {
  bash "$home/scenarios/distribution/setup" --check "$@" || end $?
  case " $* " in *" -h "*|*" --help "*) return ;; esac
  make_package >/dev/null
  bash "$home/scenarios/distribution/target/minos-$version/lib/setup" "$@" || end $?
}

install_artifacts() {
  build
  say "installing"
  quiet_maven -DskipTests -Djars.only=true -pl '!.ci/lint,!:minos-archives' package source:jar-no-fork "$@" install:install
  say "installed io.minos:checker:$version, io.minos:scenarios:$version, io.minos:minos-junit:$version and what they need"
}

# release_version: into $released, the version of the last commit. It loses its -SNAPSHOT only with the tag of that version.
release_version() {
  local changed tags
  command -v git >/dev/null || fail "a release is made from a commit, and there is no git on the PATH: please install it"
  [ -e "$home/.git" ] || fail "a release is made from a commit, and $home is not a clone: run this in a clone of Minos" 254
  changed=$(git -C "$home" diff --name-only HEAD -- 2>&1) || fail "git cannot read the last commit of $home: ${changed%%$'\n'*}"
  [ -z "$changed" ] || fail "a release is made from a commit, and ${changed%%$'\n'*} differs from the last one: commit or stash the changes" 254
  [[ $version = *-SNAPSHOT ]] || fail "the poms say $version, so any commit would pass for that release: set them to $version-SNAPSHOT" 254
  tags=$(git -C "$home" tag --points-at HEAD --list 'v[0-9]*')
  released=${version%-SNAPSHOT}
  if [ -z "$tags" ]; then released=$version
  elif ! grep -qxF "v$released" <<<"$tags"; then
    fail "this commit has the tag ${tags%%$'\n'*}, but its poms say $version: change the tag or the poms" 254
  fi
}

# Builds a copy of the commit, so that neither an earlier build nor a file that git ignores gets into the release.
make_release() {
  [ $# = 0 ] || fail "release takes no arguments, because the commit alone decides what it makes (got $1)" 254
  local released file
  release_version
  case $(tar --version 2>&1) in *GNU*) ;; *) fail "a release needs GNU tar to be reproducible: put it on the PATH as tar" ;; esac
  lock_checkout
  say "building the release $released (a few minutes)"
  local copy=$state/release-build
  rm -rf "$copy" "$state/release"
  umask 022
  export TZ=UTC LC_ALL=C.UTF-8
  unset TAR_OPTIONS GZIP SOURCE_DATE_EPOCH
  mkdir "$copy"
  git -C "$home" -c core.autocrlf=false -c core.eol=lf -c tar.umask=022 archive HEAD | tar -xof - -C "$copy"
  find "$copy" -name pom.xml -o -name build.gradle | while IFS= read -r file; do
    sed "s/\([>:]\)${version//./\\.}/\1$released/" "$file" >"$file.new"
    mv "$file.new" "$file"
  done
  quiet_maven -T2 -f "$copy/pom.xml" -Prelease,package -Dlint.skip -pl :minos-archives -am verify 9>&-
  mv "$copy/target/release" "$state/release"
  rm -rf "$copy"
  printf '%s\n' "$state/release/"*
}
