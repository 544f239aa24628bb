# shellcheck shell=sh
# Arguments: the nodes' directories. A node that is killed at the same time may still write for a moment.
trap '' INT HUP TERM
while read -r _; do :; done
for _ in 1 2 3 4 5; do rm -rf "$@" && rmdir "${1%/*}" && exit; sleep 1; done 2>/dev/null
