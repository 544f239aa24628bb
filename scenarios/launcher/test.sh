# shellcheck shell=bash
# Runs the tests and the lint, for `./minos test`.

# shellcheck source=scenarios/launcher/test-programs.sh
. "$home/scenarios/launcher/test-programs.sh"

installer=   # the pid of what `test` installs beside the build. It is never cut off, since apt-get would be left half done.
await_installer() {
  local pid=$installer
  installer=
  [ -z "$pid" ] || wait "$pid" || true
}
linter=      # the pid of the Maven that lints beside the tests
oracles=     # and of the one that compares with oracles
before_end() {
  local pid
  for pid in $linter $oracles; do kill "$pid" 2>/dev/null || true; done
  await_installer
}

extra_tags=programs,builds,long   # CONTRIBUTING.md explains them
selection=()
idle_tags='oracle & long & !programs'   # only in scenarios/bench and the modules that it needs
test_log=$state/test.log
thread_names=-Dorg.slf4j.simpleLogger.showThreadName=true
totals_line='^\[([^]]*)\] \[[A-Z]+\] Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+)$'

run_tests() {
  case $* in
    ''|--quick) run_core_tests ;;
    --all) run_all_tests ;;
    --strict|'--all --strict'|'--strict --all') run_all_tests --strict ;;
    --remaining) selection=("-Dgroups=$extra_tags"); run_all_tests ;;
    '--remaining --strict'|'--strict --remaining') selection=("-Dgroups=$extra_tags"); run_all_tests --strict ;;
    *--quick*|*--strict*|*--remaining*|*--all|*'--all '*|?*--deep*)
      fail "test takes --all or --remaining, each with or without --strict, or Maven's arguments, which may follow --deep" 254 ;;
    --deep|'--deep '*) run_deep_tests "${@:2}" ;;
    *) export PATH="$state/stores/bin:$PATH"; begin_tests; maven -ntp verify "$@"; record_seconds; list_skips ;;
  esac
}

run_core_tests() {
  begin_tests
  logged_maven -T2 -Dlint.skip -DexcludedGroups="$extra_tags" -pl scenarios -am test
  [ "$ended" = 0 ] || fail_tests
  say "the tests passed; ./minos test --all runs the others too"
  end_tests
}

# run_deep_tests [MAVEN ARGS]
run_deep_tests() {
  local word seed=$((1001 + RANDOM * 32768 + RANDOM)) others=() again="$me test --deep"
  for word; do
    case $word in -Dminos.seed=*) seed=${word#*=} ;; *) others+=("$word"); again+=" $(printf %q "$word")" ;; esac
  done
  # Java would take another word, or a larger number, for no seed at all.
  if [[ ! $seed =~ ^[1-9][0-9]{0,9}$ ]] || ((seed > 2000000000)); then fail "minos.seed must be a number from 1 to 2000000000" 254; fi
  again+=" -Dminos.seed=$seed"
  export PATH="$state/stores/bin:$PATH"   # for the Compose and the Gradle that --all has installed
  [ ${#others[@]} != 0 ] || require_deep_prerequisites
  echo "The seed is $seed; $again repeats this run."
  begin_tests
  bypass_python_shim
  # One module's failure must not keep the later ones from their turn.
  logged_maven -T2 -Dlint.skip -Dall.tags=oracle -Dgroups=oracle -Dminos.deep=true -Dminos.seed="$seed" -Dsurefire.tier=4 \
    -Dmaven.test.failure.ignore -Dsurefire.failIfNoSpecifiedTests=false -pl scenarios/junit -am package "${others[@]}"
  if [ "$ended" != 0 ] || grep -q '^\[[^]]*\] \[ERROR\]' "$test_log"; then fail_tests "$again repeats it"; fi
  case $(print_totals) in 'Tests run: 0,'*) fail "no test with the tag oracle was selected" 254 ;; esac
  end_tests --strict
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

# run_all_tests [--strict]
run_all_tests() {
  export PATH="$state/stores/bin:$PATH"
  mkdir -p "$state" 2>/dev/null || build   # which says why nothing can be written
  ensure_build_tools                       # first, because apt-get does one thing at a time
  {
    install_test_peers
    install_into_targets
  } &
  installer=$!
  begin_tests
  bypass_python_shim
  test_and_lint
  end_tests "$@"
}

# The tests start Python hundreds of times, and the shim of a version manager takes ten times as long as Python itself.
bypass_python_shim() {
  local python
  if [[ $(command -v python3) = */shims/python3 ]] && python=$(python3 -c 'import sys; print(sys.executable)'); then
    [ ! -x /usr/bin/python3 ] || ! /usr/bin/python3 -c 'import sys; sys.exit(sys.version_info < (3, 11))' ||
      python=/usr/bin/python3   # A distribution's build is optimized, unlike that of a version manager.
    mkdir -p "$state/interpreter"
    printf '#!/bin/sh\nexec %q "$@"\n' "$python" >"$state/interpreter/python3"
    chmod +x "$state/interpreter/python3"
    PATH=$state/interpreter:$PATH
  fi
}

begin_tests() {
  build
  await_installer
  touch "$state/tests-started"
  rm -rf "$state/tests"
  mkdir "$state/tests"   # for the marks of how far Maven is
  : >"$test_log"
}

# end_tests [--strict]
end_tests() {
  record_seconds
  list_skips "$@"
  print_totals
}

record_seconds() {
  (cd "$home" && find . -path '*/target/surefire-reports/*.txt' -newer "$state/tests-started" -exec cat {} +) |
    sed -n 's/^Tests run: .* Time elapsed: \([0-9.]*\) s.* -- in \(.*\)/\1 \2/p' | sort -rn >"$state/test-seconds.txt"
}

# list_skips [--strict]
list_skips() {
  if [ $# = 0 ] && ! command -v python3 >/dev/null; then say "there is no python3 to list the skipped tests"; return; fi
  python3 "$home/.ci/reports.py" skips "$state/tests-started" "$@" || {
    print_totals
    fail "a test was skipped that .ci/expected-skips.txt does not list: install what it needs, or add it there"
  }
}

# Most tests wait for nodes and faults. The lint and the long comparisons with oracles only compute, and at the lowest
# priority they get the time that the others leave.
test_and_lint() {
  # Two Mavens that download the same files can fail each other, so the lint's are fetched first and it runs offline.
  maven -q -pl .,.ci/lint verify -Dlint.skip
  (
    [ ! -e "$state/lint.lock" ] || flock "$state/lint.lock" true   # .ci/run may still be filling Checkstyle's cache.
    idle_maven scenarios -q -pl .,.ci/lint verify
  ) </dev/null &
  linter=$!
  idle_maven scenarios-cli "$thread_names" -Pcompiled -Dgroups="$idle_tags" -pl scenarios/bench -am test \
    </dev/null >"$state/oracles.log" 2>&1 &
  oracles=$!
  logged_maven -T2 verify -Dlint.skip -DexcludedGroups="$idle_tags" "${selection[@]}"
  [ "$ended" = 0 ] || fail_tests

  wait "$oracles" || ended=$?
  oracles=
  module_lines ' against oracles' <"$state/oracles.log"
  cat "$state/oracles.log" >>"$test_log"
  [ "$ended" = 0 ] || fail_tests
  wait "$linter" || ended=$?
  linter=
  [ "$ended" = 0 ] || {
    print_totals
    fail "the tests passed, but the lint failed; its findings are above, and \"mvn -pl .,.ci/lint verify\" repeats it"
  }
}

# idle_maven MODULE ARGS...: replaces its subshell with a second Maven, which reads the classes that MODULE needs. The first
# one deletes and writes those when it compiles, as it does in a copied checkout, so this waits until it tests MODULE.
idle_maven() {
  until [ -e "$state/tests/began-$1" ] || [ -e "$state/tests/ended" ]; do
    kill -0 $$ 2>/dev/null || exit
    sleep 0.5
  done
  cd "$home" && MAVEN_OPTS=$(maven_options) exec nice -n 19 mvn -B -o "${@:2}"
}

# logged_maven ARGS...: prints a line for each module, with Maven's output in the log and its exit code in $ended
logged_maven() {
  ensure_build_tools
  follow_log </dev/null | module_lines &
  local follower=$!
  run_maven -ntp "$thread_names" "$@" >>"$test_log" 2>&1
  : >"$state/tests/ended"
  wait "$follower" || true
  [ -z "$signal" ] || fail "ended by SIG$signal while Maven was at work"
}

# Prints the log as it grows. A pipe from Maven would stay open for as long as any process that a test left behind.
follow_log() {
  local last=''
  while :; do
    if [ -e "$state/tests/ended" ] || ! kill -0 $$ 2>/dev/null; then last=1; fi
    cat
    [ -z "$last" ] || return 0
    sleep 0.5
  done <"$test_log"
}

# module_lines [WORDS]: reads Maven's output. Modules are tested side by side, so a thread's name says whose totals a line has.
module_lines() {
  local line begins='^\[([^]]*)\] \[INFO\] --- .*:test \(.*\) @ ([^ ]+) ---'
  local -A module=() began=()
  while IFS= read -r line; do
    [[ $line = *' ---' || $line = *'Tests run: '* ]] || continue
    if [[ $line =~ $begins ]]; then
      module[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]} began[${BASH_REMATCH[1]}]=$SECONDS
      : >"$state/tests/began-${BASH_REMATCH[2]}"
    elif [[ $line =~ $totals_line ]] && ((BASH_REMATCH[2] > 0)); then
      local thread=${BASH_REMATCH[1]} count=${BASH_REMATCH[2]} skipped=${BASH_REMATCH[5]} failed=$((BASH_REMATCH[3] + BASH_REMATCH[4]))
      line="${module[$thread]:-a module}${1:-}: $((count - failed - skipped)) passed"
      ((failed == 0)) || line+=", $failed FAILED"
      ((skipped == 0)) || line+=", $skipped skipped"
      [ $# != 0 ] || line+=" in $((SECONDS - ${began[$thread]:-0})) s"
      printf '%s\n' "$line"
    fi
  done
}

# Prints the sums of all modules in Surefire's form, which CI systems read.
print_totals() {
  sed -nE "s/$totals_line/\2 \3 \4 \5/p" "$test_log" |
    awk '{ for (i = 1; i <= 4; i++) sum[i] += $i }
      END { printf "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n", sum[1], sum[2], sum[3], sum[4] }'
}

# Prints Maven's errors, each with at most 30 lines. Surefire repeats a module's failures at its end, without the stack traces.
print_failures() {
  awk '/^\[[^]]*\] \[(INFO|WARNING|ERROR)\]/ {
      left = /^\[[^]]*\] \[ERROR\] +[^ ]/ && !/Tests run: |<<< (FAILURE|ERROR)!|Help 1\]$|Re-run Maven|the full stack trace|For more information|resume the build|mvn <args>/ ? 30 : 0
      sub(/^\[[^]]*\] \[[A-Z]*\] /, "")
    }
    /^\[ERROR\]/ { left = 30 }
    left > 0 && NF { print; left-- }' "$test_log"
}

# fail_tests [ADVICE]
fail_tests() {
  print_failures
  print_totals
  fail "a test or the build failed; target/test.log has Maven's whole output${1:+, and $1}"
}
