# shellcheck shell=sh
# Prints when it began, and the states of its threads.
# shellcheck disable=SC2086 # The fields become the arguments.
state() { { IFS= read -r stat <"$1/stat"; } 2>/dev/null && set -- ${stat##*) } && printf %s "$1"; }
{ IFS= read -r stat <"/proc/$1/stat"; } 2>/dev/null || exit 0
process=/proc/$1
# shellcheck disable=SC2086 # The fields become the arguments.
set -- ${stat##*) }
printf '%s ' "${20}"
state "$process"
for thread in "$process"/task/*; do state "$thread"; done
exit 0
