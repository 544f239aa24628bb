# shellcheck shell=sh
# Argument: the beginning of the marks. Reads "add GROUP" and "remove GROUP" until the pipe ends. Says whom it finds;
# fails when somebody does not die within some five seconds. A process that sudo started has lost the mark, and is
# still in the group.
trap '' HUP INT TERM PIPE
find_marked() {
  left=
  # shellcheck disable=SC2013 # These paths have no spaces, and a pipe would cost another process.
  for file in $(exec grep -lsF "$1" /proc/[0-9]*/environ); do file=${file#/proc/}; left="$left ${file%/*}"; done
}
groups=' '
while read -r change group; do
  case $change in
    add) groups="$groups$group " ;;
    remove) groups="${groups%%" $group "*} ${groups#*" $group "}" ;;
  esac
done
find_marked "$1"
for pid in $left; do read -r name <"/proc/$pid/comm" && echo "$name (pid $pid)"; done 2>/dev/null
# A process that was left in the group may have started another meanwhile.
for group in $groups; do kill -s KILL -- "-$group" 2>/dev/null; done
[ "$groups" = ' ' ] || find_marked "$1"
tries=0
while [ -n "$left" ]; do
  [ $tries -lt 250 ] || exit 1
  # shellcheck disable=SC2086 # It is a list.
  kill -s KILL $left 2>/dev/null
  tries=$((tries + 1)); sleep 0.02 2>/dev/null || sleep 1
  find_marked "$1"
done
