# shellcheck shell=sh
# Arguments: the line, and the seconds that it has. What it undoes may still be under way, for as long; then it is run
# once more.
trap '' INT HUP TERM
heard=
while read -r word; do heard=$word; done
[ "$heard" != revoked ] || exit 0
trap - INT HUP TERM
foreground=--foreground; timeout $foreground 9 true 2>/dev/null || foreground=   # BusyBox lacks the option
run() { printf '$ %s   # Minos is gone\n' "$1"; timeout $foreground "$2" sh -c "$1" </dev/null; }
run "$@"
[ "$heard" = settled ] || { sleep "$2"; run "$@"; }
