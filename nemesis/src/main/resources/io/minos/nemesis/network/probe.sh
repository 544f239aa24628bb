# shellcheck shell=sh
# Arguments: how many seconds a probe has, and where to. Prints those that were reached, each with the seconds that it
# took: a node that has died refuses, and has been reached too. The shell must be bash, which can dial. The time is
# taken there, since a login by ssh may take a thousand times as long.
export LC_ALL=C
within=$1; shift
for target in "$@"; do
  # shellcheck disable=SC2016 # The inner shell expands it.
  { said=$(timeout "$within" bash -c 'TIMEFORMAT=" %3R"; time { true 3<>"/dev/tcp/${0%:*}/${0#*:}"; }' "$target" 2>&1)
    case "$? $said" in "0 "*|*refused*) echo "$target ${said##* }";; esac; } &
done
wait
