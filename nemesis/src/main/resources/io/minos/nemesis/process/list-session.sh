# shellcheck shell=sh
# On another host a node is a session, which its first process has begun.
root=$1
for process in /proc/[0-9]*; do
  { IFS= read -r stat <"$process/stat"; } 2>/dev/null || continue
  # shellcheck disable=SC2086 # The fields become the arguments.
  set -- ${stat##*) }
  [ "$4" != "$root" ] || echo "${process#/proc/}"
done
