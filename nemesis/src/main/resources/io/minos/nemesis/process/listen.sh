# shellcheck shell=sh
listen() { last=; while read -r word; do last=${word:-$last}; done; echo "$last"; }
