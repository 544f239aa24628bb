# shellcheck shell=bash
# Runs the tests and the lint, for `./minos test`.

# shellcheck source=scenarios/launcher/test-programs.sh
. "$home/scenarios/launcher/test-programs.sh"

helpers=()   # the pids of what is installed or archived beside the tests. They are never cut off, since apt-get would be left half done.
await_helpers() {
  local pid pids=("${helpers[@]}")
  helpers=()
  for pid in "${pids[@]}"; do wait "$pid" || true; done
}
linter=      # the pid of the Maven that lints beside the tests
before_end() {
  [ -z "$linter" ] || kill "$linter" 2>/dev/null || true
  await_helpers
}

run_tests() {
  local word selection='' options=() named=''
  for word; do
    case $selection:$word in
      :--all|:--remaining|:--deep) selection=${word#--} ;;
      *:-Dtest=*) options+=("$word") named=1 ;;
      *:--strict|*:-D?*) options+=("$word") ;;
      *) fail "test takes one of --all, --remaining and --deep, and --strict, -Dtest=CLASS and -DNAME=VALUE (got $word)" 254 ;;
    esac
  done
  case $selection:$named in
    :) compile_tests -pl scenarios,.ci/queue -am; run_queue plain "${options[@]}" ;;
    deep:*) run_deep_tests "${options[@]}" ;;
    *:1) find_test_programs; compile_tests; run_queue "${selection:-all}" "${options[@]}" ;;
    *) run_all_tests "$selection" "${options[@]}" ;;
  esac
}

# compile_tests [MAVEN ARGS]: also writes the class path of each module's tests
compile_tests() {
  lock_checkout
  if is_built; then
    quiet_maven -T2 -DskipTests -Pqueue "$@" package 9>&-
  else
    rebuild -Pqueue "$@"
    archives &   # Their runs mostly wait.
    helpers+=("$!")
  fi
  exec 9>&-
}

# run_queue SELECTION OPTIONS...: ends the launcher unless the tests pass
run_queue() {
  rm -rf "$state/tests"
  : >"$state/test.log"
  attend env MINOS_BUILT=1 "$(java_command)" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$home/.ci/queue/target/classes" \
    ci.queue.TestQueue "$home" "$@"
  [ -z "$signal" ] || fail "ended by SIG$signal while the tests ran"
  case $ended in
    0) ;;
    11) fail "a test was skipped that .ci/expected-skips.txt does not list: install what it needs, or add it there" ;;
    12) fail "no test was selected: check the name, and whether the test has the tag that the option asks for" 254 ;;
    *) fail "a test failed; target/test.log has the tests' whole output" ;;
  esac
}

# run_deep_tests OPTIONS...
run_deep_tests() {
  local word seed=$((1001 + RANDOM * 32768 + RANDOM)) others=() again="$me test --deep"
  for word; do
    case $word in -Dminos.seed=*) seed=${word#*=} ;; *) others+=("$word"); again+=" $(printf %q "$word")" ;; esac
  done
  # Java would take another word, or a larger number, for no seed at all.
  if [[ ! $seed =~ ^[1-9][0-9]{0,9}$ ]] || ((seed > 2000000000)); then fail "minos.seed must be a number from 1 to 2000000000" 254; fi
  find_test_programs
  [ ${#others[@]} != 0 ] || require_deep_prerequisites
  echo "The seed is $seed; $again -Dminos.seed=$seed repeats this run."
  compile_tests
  run_queue deep --strict -XX:TieredStopAtLevel=4 -Dminos.deep=true -Dminos.seed="$seed" "${others[@]}"
  [ ${#others[@]} = 0 ] || return 0
  test_arm64
  test_image
  test_release
}

# The deep tests take long, and must not fail at their end for lack of a program.
require_deep_prerequisites() {
  local program missing=()
  is_root || missing+=(root)
  for program in etcd dockerd podman debootstrap gradle; do
    PATH=$PATH:/usr/sbin type -P "$program" >/dev/null || missing+=("$program")
  done
  docker-compose version 2>/dev/null | grep -q 'Docker Compose' || missing+=(docker-compose)
  git -C "$home" rev-parse HEAD >/dev/null 2>&1 || missing+=("a checkout that git accepts")
  [ ${#missing[@]} != 0 ] || return 0
  printf -v program '%s, ' "${missing[@]}"
  fail "the deep tests need ${program%, }; $me test --all installs the programs, and -Dtest=CLASS runs one test" 254
}

test_release() {
  attend "$home/scenarios/distribution/test-release"
  [ "$ended" = 0 ] || fail "the test of the release failed; scenarios/distribution/test-release repeats it"
}

test_arm64() {
  install_emulator || fail "the canaries on ARM64 need QEMU"
  say "running the canaries on ARM64"
  attend "$home/.ci/containers/test-arm64"
  [ "$ended" = 0 ] || fail "the test on ARM64 failed; .ci/containers/test-arm64 repeats it"
}

test_image() {
  make_package >/dev/null
  say "building and testing the image"
  attend "$home/.ci/containers/test-minos-image"
  [ "$ended" = 0 ] || fail "the test of the image failed; .ci/containers/test-minos-image repeats it"
}

# run_all_tests all|remaining OPTIONS...
run_all_tests() {
  export PATH="$state/stores/bin:$PATH"
  mkdir -p "$state" 2>/dev/null || build   # which says why nothing can be written
  ensure_build_tools                       # first, because apt-get does one thing at a time
  {
    install_test_peers
    install_into_targets
  } &
  helpers+=("$!")
  compile_tests
  # Two Mavens that download the same files can fail each other, so the lint's are fetched first and it runs offline.
  quiet_maven -pl .,.ci/lint verify -Dlint.skip
  await_helpers
  bypass_python_shim
  # Most tests wait for nodes and faults. The lint only computes, and at the lowest priority it gets the time that they leave.
  (
    [ ! -e "$state/lint.lock" ] || flock "$state/lint.lock" true   # .ci/run may still be filling Checkstyle's cache.
    cd "$home" && MAVEN_OPTS=$(maven_options) exec nice -n 19 mvn -B -o -q -pl .,.ci/lint verify
  ) </dev/null >"$state/lint.log" 2>&1 &
  linter=$!
  run_queue "$@"
  wait "$linter" || ended=$?
  linter=
  [ "$ended" = 0 ] || {
    cat "$state/lint.log" >&2
    fail "the tests passed, but the lint failed; its findings are above, and \"mvn -pl .,.ci/lint verify\" repeats it"
  }
}

find_test_programs() {
  export PATH="$state/stores/bin:$PATH"
  bypass_python_shim
}

# The tests start Python hundreds of times, and the shim of a version manager takes ten times as long as Python itself.
bypass_python_shim() {
  local python
  if [[ $(command -v python3) = */shims/python3 ]] && python=$(python3 -c 'import sys; print(sys.executable)'); then
    mkdir -p "$state/interpreter"
    printf '#!/bin/sh\nexec %q "$@"\n' "$python" >"$state/interpreter/python3"
    chmod +x "$state/interpreter/python3"
    PATH=$state/interpreter:$PATH
  fi
}
