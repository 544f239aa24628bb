# shellcheck shell=sh
# Moves processes into a new cgroup and limits its memory. It prints the cgroup's path, and the pid of the loop that
# enforces the limit. It writes to no other cgroup, except to put the processes back.
# Arguments: the limit in bytes, and the processes; without any, it only tries the cgroup.
bytes=$1; shift
pids=$* group=''
refuse() { echo "$1" >&2; exit 1; }
leave() {
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
    # shellcheck disable=SC2013 # The list must be read before it changes.
    for pid in $(cat "$group/cgroup.procs"); do
      echo "$pid" >"$home/cgroup.procs" || [ -d "$home" ] || echo "$pid" >"$parent/cgroup.procs"
    done
    rmdir "$group" || [ ! -d "$group" ] && break
    sleep 0.2
  done
  [ ! -d "$group" ]
} 2>/dev/null
if [ -f /sys/fs/cgroup/memory/memory.limit_in_bytes ]; then top=/sys/fs/cgroup/memory controller=memory
elif grep -qsw memory /sys/fs/cgroup/cgroup.controllers; then top=/sys/fs/cgroup controller=
else refuse "this machine has no memory controller at /sys/fs/cgroup"; fi
cgroup_of() {
  path=$(sed -n "s/^[0-9]*:$controller://p" "/proc/$1/cgroup") || return 1
  # A container may see the host's path, and have only its own cgroup mounted.
  [ -d "$top$path" ] || path=
  echo "$top${path%/}"
}
home=$(cgroup_of "${1:-$$}" 2>/dev/null) || refuse "the process has ended"
parent=$home
if [ "$home" != "$(cgroup_of $$)" ]; then
  # An engine removes a container's cgroup with all below it at its exit, and the count of OOM kills would be lost.
  [ -n "$controller" ] || refuse "under cgroup v2, a process cannot leave its container's cgroup"
  [ "$home" = "$top" ] || parent=${home%/*}
fi
# Under cgroup v2, a cgroup with processes cannot pass the controller down, so the new one lies beside it.
while [ -z "$controller" ] && ! grep -qw memory "$parent/cgroup.subtree_control"; do
  [ "$parent" != "$top" ] || refuse "no cgroup above $home has memory in its cgroup.subtree_control"
  parent=${parent%/*}
done
prefix=$parent/minos-memory-$(readlink /proc/self/ns/pid | tr -cd 0-9)-
# A script that was killed together with Minos has left its cgroup. The kernel removes only an empty one.
for other in "$prefix"*; do
  if [ "${other##*-}" = $$ ] || [ ! -e "/proc/${other##*-}" ]; then rmdir "$other" 2>/dev/null; fi
done
mkdir "$prefix$$" 2>/dev/null || refuse "Minos may not create a cgroup in $parent"
group=$prefix$$
if [ -n "$controller" ]; then
  limit=$group/memory.limit_in_bytes none=-1
  usage_file=$group/memory.usage_in_bytes peak_file=$group/memory.max_usage_in_bytes
else
  limit=$group/memory.max none=max usage_file=$group/memory.current peak_file=$group/memory.peak
fi
enter() {
  # With swap, the node would never run out of memory. A parent's setting could freeze it in place of a kill.
  if [ -n "$controller" ]; then
    echo 0 >"$group/memory.swappiness" && echo 0 >"$group/memory.oom_control"
  else
    [ ! -f "$group/memory.swap.max" ] || echo 0 >"$group/memory.swap.max"
  fi && echo "$none" >"$limit" || return 1
  for pid in $pids; do echo "$pid" >"$group/cgroup.procs" || [ ! -e "/proc/$pid" ] || return 1; done
} 2>/dev/null
# Cgroup v2 kills if it cannot reclaim down to a new limit. Cgroup v1 refuses that limit, and kills only when a process
# of the cgroup takes more. The node gets ten readings to do that itself, so that the kill strikes at its allocation.
enforce() {
  echo $((bytes + shmem)) >"$limit" && return
  read -r taken <"$usage_file" && echo "$taken" >"$limit"
  [ "$above" -lt 10 ] || sh -c 'echo $$ >"$0" && exec dd if=/dev/zero bs=1M count=1' "$group/cgroup.procs"
}
# The kernel would count files in a tmpfs, which it cannot reclaim as it does those on a disk, and would kill a node for
# writing its log. So its limit is set once the node's own memory has exceeded ours, or while it has no such files.
# Memory that came and went between two readings shows in the cgroup's peak.
follow() {
  met='' exceeded='' peak=0 usage=0 above=0
  while [ -d /proc/$$ ] && [ -d "$group" ]; do
    anon=0 cache=0 shmem=0 last_peak=$peak last_usage=$usage
    [ ! -f "$peak_file" ] || read -r peak <"$peak_file"
    read -r usage <"$usage_file"
    while read -r name value; do
      case $name in rss | anon) anon=$value ;; cache | file) cache=$value ;; shmem) shmem=$value ;; esac
    done <"$group/memory.stat"
    passed=$((peak > last_peak ? peak - (usage > last_usage ? usage : last_usage) : 0))
    [ $((anon + passed)) -le "$bytes" ] || exceeded=yes
    above=$((anon > bytes ? above + 1 : 0))
    if [ -n "$exceeded" ] || { [ "$shmem" = 0 ] && { [ -n "$met" ] || [ $((anon + cache)) -gt "$bytes" ]; }; }; then
      met=yes
      enforce
    elif [ -n "$met" ]; then
      met=
      echo "$none" >"$limit"
    fi
    sleep 0.02
  done
}
enter || { leave; refuse "Minos may not limit processes by a cgroup in $parent"; }
echo "$group"
if [ -n "$pids" ]; then
  follow >/dev/null 2>&1 &
  echo $!
fi
