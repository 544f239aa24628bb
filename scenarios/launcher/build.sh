# shellcheck shell=bash
# Builds a checkout when its sources have changed. `minos` reads this file into its own shell, as it does its neighbours.

checkout_usage() {
  cat <<'EOF'
Usage: ./minos build
       ./minos test [--all | --remaining | --deep] [--strict] [-Dtest=CLASS[#METHOD],...] [-DNAME=VALUE]
       ./minos package [MAVEN ARGS]
       ./minos install [MAVEN ARGS]
       ./minos release

build:   builds what changed; every command does, when needed.
test:    builds, and runs the tests that need only a JDK and Maven: about 5 minutes on two cores.
         It prints a line for each module, the failures and the skipped tests. target/test.log has
         the tests' whole output, and target/test-seconds.txt the seconds of each class.
         --all adds other stores, the browser, the tutorial, packaging, long tests and the lint, and installs
         what they need (with apt-get as root, else it says what): about 35 minutes.
         --remaining runs only what --all adds.
         -Dtest runs the named tests, whatever their tags.
         --strict fails if a test was skipped that .ci/expected-skips.txt does not list.
         --deep runs only the comparisons with oracles, at full size and with a fresh seed, which
         -Dminos.seed=N repeats. It needs root, xfs_io and etcd 3.4.23. Without other arguments it then
         builds and tests the image of Minos, which needs debootstrap and Podman, and compares two releases.
package: makes minos-VERSION.tar.gz and a .deb, in scenarios/distribution/target. They need Java and nothing else.
install: puts the jars into the local Maven repository, with their sources. Their groupId is io.minos.
         `./minos install javadoc:jar` adds the Javadoc.
release: builds the last commit from scratch, and writes the packages, the schemas, a bill of materials, a Maven
         repository and their checksums to target/release. The version ends in -SNAPSHOT unless the commit has its tag.

Examples:
  ./minos test
  ./minos test -Dtest=ChecksTest
EOF
}

is_root() { [ "$(id -u)" = 0 ]; }

# install PACKAGE...: with apt-get when we are root; false, with a word on what to do, otherwise
install() {
  if ! command -v apt-get >/dev/null; then say "please install: $*"; return 1; fi
  if ! is_root; then say "please install: sudo apt-get install $*"; return 1; fi
  say "installing $*"
  local guard=/usr/sbin/policy-rc.d made=
  # packages of servers must not start a service on this machine
  if [ ! -e $guard ]; then printf '#!/bin/sh\nexit 101\n' >$guard && chmod +x $guard && made=1; fi
  local rc=0
  { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"; } >"$state/apt.log" 2>&1 || rc=$?
  if [ -n "$made" ]; then rm -f $guard; fi
  [ $rc = 0 ] || say "apt-get failed, see $state/apt.log"
  return $rc
}

java_major() { "$1" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.specification.version = //p'; }

ensure_build_tools() {
  require_descriptors 512
  local java; java=$(java_command)
  if [ -z "$java" ] || ! { [ -x "${java%java}javac" ] || command -v javac >/dev/null; } || [ "$(java_major "$java")" -lt 25 ]; then
    install openjdk-25-jdk-headless || fail "a JDK 25 or newer is needed"
  fi
  command -v mvn >/dev/null || fail "there is no mvn on the PATH: please install Maven 3.10 or newer"
  # Java takes the home from the password file, where the user of a container often has none that can be written.
  if [ -w "${HOME:-}" ] && [ ! -w "$(getent passwd "$UID" 2>/dev/null | cut -d: -f6)" ]; then
    export MAVEN_OPTS="-Duser.home=$HOME ${MAVEN_OPTS:-}"
  fi
}

# What a build is made of.
inputs() (
  cd "$home"
  shopt -s nullglob
  find pom.xml ./*/pom.xml ./*/src/main {checker,node,reports,scenarios}/*/{pom.xml,src/main} minos scenarios/launcher/build.sh \
    \( -path 'scenarios/distribution/*' -o -path 'scenarios/junit/*' \) -prune -o -type f "$@"
)
# Names, sizes and times: quick, and others after a clone, a copy or a cache even where nothing changed.
# Only GNU's find prints them; elsewhere the contents are read every time.
listing() { { inputs -printf '%p %s %T@\n' 2>/dev/null || contents; } | LC_ALL=C sort | "$(sha1)"; }
contents() { inputs -print0 | LC_ALL=C sort -z | (cd "$home" && xargs -0 "$(sha1)"); }

is_built() {
  [ -s "$state/built" ] && [ ! -e "$state/unfinished" ] && [ -f "$home/node/server/target/node-$version.jar" ] && [ -f "$home/scenarios/target/scenarios-$version.jar" ] || return 1
  local now known=''; now=$(listing)
  read -r known 2>/dev/null <"$state/listing" || true
  [ "$now" != "$known" ] || return 0
  contents 2>/dev/null | cmp -s - "$state/built" || return 1
  keep listing "$now" 2>/dev/null || true   # where nothing can be written, the contents are compared every time
}

# keep NAME TEXT: a stamp, whole or not at all
keep() {
  if printf '%s\n' "$2" >"$state/$1.$$" && mv -f "$state/$1.$$" "$state/$1"; then return; fi
  rm -f "$state/$1.$$"
  return 1
}

# forget CONTENTS: takes away what Maven would keep. It compiles what is newer than its classes, and a changed file that comes out
# of a cache or an archive may be older; and beside a library's new version it leaves the old one, which may come first.
forget() {
  { cat "$state/built" 2>/dev/null || true; } | { cat; printf '%s\n' "$1"; } | LC_ALL=C sort | uniq -u | sed -n 's/^[0-9a-f]*  //p' | while read -r file; do
    case $file in
      */src/main/*) rm -rf "$home/${file%%/src/main/*}/target/classes" ;;
      *pom.xml) rm -rf "$home"/*/target/lib "$home"/node/*/target/lib ;;
    esac
  done
}

# archive node|scenarios: the class-data archive of a checkout
archive() {
  is_linux || return 0   # it takes a run
  local making=$state/warm-up step
  rm -rf "$making" "$state/$1.jsa"
  mkdir "$making"
  : >"$state/$1.archive.log"
  for step in list dump; do
    recording "$1" "$step" "$making"
    # whatever the exit code: on a busy machine a short run may well be UNKNOWN
    attend timeout 120 "${jvm[@]}" >>"$state/$1.archive.log" 2>&1 </dev/null
    [ -z "$signal" ] || fail "ended by SIG$signal"
  done
  [ "$ended" != 124 ] || rm -f "$making/$1.jsa"   # it may be cut off
  keep "$1.archived" "$home"
  mv "$making/loaded" "$state/$1.classes" 2>/dev/null || true
  mv "$making/$1.jsa" "$state" 2>/dev/null || say "no class-data archive for $1 (see target/$1.archive.log): it will start more slowly"
  rm -rf "$making"
}

archives() {
  archive node
  MINOS_BUILT=1 archive scenarios
}

maven_options() {
  # A build ends before Java's optimising compiler pays.
  local tuning='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m'
  # It does not mind pauses either, and G1's barriers are slow without that compiler.
  case "${MAVEN_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-XX:+Use*GC*) ;;
    *) tuning+=' -XX:+UseParallelGC' ;;
  esac
  # Huge pages spare it most page faults, which are slow in a virtual machine.
  if has_huge_pages; then tuning+=' -XX:+UseTransparentHugePages'; fi
  printf %s "$tuning ${MAVEN_OPTS:-}"
}

run_maven() {
  cd "$home"
  attend env MAVEN_OPTS="$(maven_options)" mvn -B "$@"
  cd "$OLDPWD"
}

check_maven() {
  [ -z "$signal" ] || fail "ended by SIG$signal while Maven was at work"
  [ "$ended" = 0 ] || fail "a test or the build failed; see Maven's output above"
}

# show_progress LOG: a line for each module that Maven begins to build, until the launcher ends it
show_progress() {
  local shown='' now
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    now=$(sed -n 's/^\[INFO\] Building \(.*\) [^ ][^ ]*  *\[\([0-9]*\)\/\([0-9]*\)\]$/module \2 of \3: \1/p' "$1" | tail -n 1)
    [ "$now" = "$shown" ] || say "$now"
    shown=$now
  done
}

# quiet_maven ARGS...: shows progress in place of Maven's output, and its errors if it fails
quiet_maven() {
  local log=$state/maven.log progress
  ensure_build_tools
  : >"$log"
  show_progress "$log" </dev/null >/dev/null &
  progress=$!
  run_maven -ntp "$@" >>"$log" 2>&1
  kill "$progress" 2>/dev/null || true
  [ "$ended" = 0 ] || grep -vE '^\[(INFO|WARNING)\]' "$log" >&2 || true
  check_maven
}

# lock_checkout: waits for any other build, and holds the lock until the file descriptor 9 is closed
lock_checkout() {
  local why; why=$({ mkdir -p "$state" && : >>"$state/lock"; } 2>&1) ||
    fail "this checkout must be built, and nothing can be written to $state (${why##*: }): change that, or copy the checkout to where you may write"
  exec 9>"$state/lock"
  if command -v flock >/dev/null; then attend flock 9; fi
}

# rebuild MAVEN ARGS...: builds the modules that these select. The caller holds the lock.
rebuild() {
  say "building (once; a few minutes the first time)"
  local what when; what=$(contents) when=$(listing)   # of the start: what changes meanwhile is built next time
  : >"$state/unfinished"   # who takes a change back after a build that failed has no classes from before it
  forget "$what"
  quiet_maven -T2 -DskipTests "$@" package 9>&-
  keep listing "$when"
  keep built "$what"
  rm -f "$state/unfinished"
}

build() {
  lock_checkout
  if ! is_built; then
    rebuild -pl scenarios,node/server -am
    archives
  fi
  exec 9>&-
}
