# shellcheck shell=sh
# Argument: the node's pid. Prints the open files of its session, and the kernel's tables of sockets.
root=$1
for process in /proc/[0-9]*; do
  { IFS= read -r stat <"$process/stat"; } 2>/dev/null || continue
  # shellcheck disable=SC2086 # The fields become the arguments.
  set -- ${stat##*) }
  [ "$4" != "$root" ] || ls -l "$process/fd" 2>/dev/null
done
cat /proc/net/tcp /proc/net/tcp6 2>/dev/null
echo udp follows
cat /proc/net/udp /proc/net/udp6 2>/dev/null
exit 0
