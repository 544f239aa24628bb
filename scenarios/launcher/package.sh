# shellcheck shell=bash
# Makes the package and installs it or its jars, for `./minos package`, `setup` and `install`.

make_package() {
  build
  say "packaging"
  quiet_maven -DskipTests -pl scenarios/distribution -am package "$@"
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
  quiet_maven -DskipTests -Djars.only=true -pl '!.ci/api,!.ci/lint' package source:jar-no-fork "$@" install:install
  say "installed io.minos:checker:$version, io.minos:scenarios:$version, io.minos:minos-junit:$version and what they need"
}
