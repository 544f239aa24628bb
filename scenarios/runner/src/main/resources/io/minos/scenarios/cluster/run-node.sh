# shellcheck shell=sh
# Arguments: a file for the node's pid, a script that returns when Minos is gone, reaper.pl, the names of the variables
# whose values are the first lines of the input, and the node's command, which begins a session.
for name in $4; do IFS= read -r value && export "$name=$value"; done
pid=$1 listen=$2 reaper=$3; shift 4
exec 3<&0
# shellcheck disable=SC2016 # These are evaluated later.
if command -v perl >/dev/null; then
  PERL_BADLANG=0 perl -e "$reaper" 1 '&' '' "$@" </dev/null 2>"$pid" 3<&- &
  node=$! end='kill -s TERM "$1"'
else
  # In the background it would ignore SIGINT and SIGQUIT.
  signals='env --default-signal'; $signals true 2>/dev/null || signals=
  $signals setsid "$@" </dev/null 3<&- &
  node=$! end='kill -s KILL -- "-$1" || kill -s KILL "$1"'
  echo "P$node" >"$pid.new" && mv "$pid.new" "$pid"
fi
trap '' INT HUP TERM
setsid sh -c "$listen; $end" minos "$node" <&3 >/dev/null 2>&1 &
watch=$!
exec 3<&-
wait "$node" 2>/dev/null; status=$?
kill -s KILL -- "-$node" "-$watch" "$watch" 2>/dev/null
exit "$status"
