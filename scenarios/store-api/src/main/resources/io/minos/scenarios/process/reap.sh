# shellcheck shell=sh
# Argument: the mark. Reads the process's pid, then waits for the end of the pipe. Says whom it finds; fails when
# somebody does not die within some five seconds. A process that sudo started has lost the mark, and is still in the
# group.
trap '' HUP INT TERM PIPE
marked() { grep -lsF "$1" /proc/[0-9]*/environ | tr -dc '0-9\n'; }
read -r root || root=
read -r _
for pid in $(marked "$1"); do read -r name <"/proc/$pid/comm" && echo "$name (pid $pid)"; done 2>/dev/null
[ -z "$root" ] || kill -s KILL -- "-$root" 2>/dev/null
tries=0
while left=$(marked "$1"); [ -n "$left" ]; do
  [ $tries -lt 250 ] || exit 1
  # shellcheck disable=SC2086 # It is a list.
  kill -s KILL $left 2>/dev/null
  tries=$((tries + 1)); sleep 0.02 2>/dev/null || sleep 1
done
