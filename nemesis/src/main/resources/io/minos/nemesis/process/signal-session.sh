# shellcheck shell=sh
# Arguments: the signal, and the first process of a session. Who runs may start another meanwhile, and so they are
# looked for until none is new.
signal=$1; root=$2
kill -s "$signal" "$root" || exit 1
told=" $root "; more=yes
while [ -n "$more" ]; do
  more=
  for process in /proc/[0-9]*; do
    pid=${process#/proc/}
    case $told in *" $pid "*) continue;; esac
    { IFS= read -r stat <"$process/stat"; } 2>/dev/null || continue
    # shellcheck disable=SC2086 # The fields become the arguments.
    set -- ${stat##*) }
    [ "$4" = "$root" ] && [ "$1" != Z ] || continue
    kill -s "$signal" "$pid" 2>/dev/null
    told="$told$pid "; more=yes
  done
done
