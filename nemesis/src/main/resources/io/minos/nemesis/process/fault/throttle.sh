# shellcheck shell=sh
# Arguments: whether to try a cgroup, its quota, how long to run and to stop, and the processes.
try=$1 quota=$2 run=$3 stop=$4; shift 4
pids=$* group='' parent='' cycle='' enabled=''
is_shared() { for other in "$parent"/minos-throttle-*; do [ "$other" = "$group" ] || [ ! -d "$other" ] || return 0; done; return 1; }
leave() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    # shellcheck disable=SC2013 # The list must be read before it changes.
    for pid in $(cat "$group/cgroup.procs" || cat "$group/cgroup.threads"); do echo "$pid" >"$parent/cgroup.procs"; done
    rmdir "$group" || [ ! -d "$group" ] && break
    sleep 0.2
  done
  is_shared || printf %s "$enabled" | while read -r each; do echo -cpu >"$each/cgroup.subtree_control"; done
  [ ! -d "$group" ]
} 2>/dev/null
# Passes the controller down to the children of a cgroup, and notes where to take it back, the lowest cgroup first.
pass_down() {
  grep -qw cpu "$1/cgroup.subtree_control" && return
  grep -qw cpu "$1/cgroup.controllers" || { [ "$1" != /sys/fs/cgroup ] && pass_down "${1%/*}"; } || return 1
  echo +cpu >"$1/cgroup.subtree_control" && enabled="$1
$enabled"
}
# Under cgroup v2, a cgroup with processes can have only threaded children. In one of those, the node stays in its
# unit of systemd and under that unit's limits. The last of several throttles takes the controller back.
limit_v2() {
  if is_shared && [ -f "$parent/cgroup.type" ]; then enabled="$parent
"; fi
  echo threaded >"$group/cgroup.type" && pass_down "$parent" && echo "$quota 100000" >"$group/cpu.max"
}
enter() {
  [ -f "$1/cgroup.procs" ] && mkdir "${1%/}/minos-throttle-$$" || return 1
  parent=${1%/} group=${1%/}/minos-throttle-$$ refused=
  if [ -f "$group/cgroup.type" ]; then limit_v2
  else [ -f "$group/cpu.cfs_quota_us" ] && echo "$quota" >"$group/cpu.cfs_quota_us"; fi || refused=yes
  for pid in $pids; do [ -n "$refused" ] || echo "$pid" >"$group/cgroup.procs" || [ ! -e "/proc/$pid" ] || refused=yes; done
  [ -z "$refused" ] || { leave; group=; return 1; }
} 2>/dev/null
own() { sed -n "s/^[0-9]*:$1://p" "/proc/${pids%% *}/cgroup" 2>/dev/null; }
if [ "$try" = true ] && { enter "/sys/fs/cgroup/cpu$(own 'cpu\(,cpuacct\)*')" \
    || enter "/sys/fs/cgroup$(own '')"; }; then
  echo "$group"
else kill -s STOP "$1" || exit 1
  # shellcheck disable=SC2086 # It is a list.
  while kill -s STOP $pids || kill -0 "$1"; do
    sleep "$stop"; kill -s CONT $pids; sleep "$run"
  done </dev/null >/dev/null 2>&1 &
  # shellcheck disable=SC2034 # unthrottle.sh uses it.
  cycle=$!
fi
