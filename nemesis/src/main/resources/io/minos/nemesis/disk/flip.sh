# shellcheck shell=sh disable=SC2154 # choose-file.sh runs first, and sets log.
# Flips a bit of the byte at $1, if there is one. $2 may say more about it.
[ -n "$1" ] || exit 0
was=$(($(od -A n -t u1 -j "$1" -N 1 "$log")))
printf %b "\\0$(printf %03o $((was ^ 4)))" | dd of="$log" bs=1 seek="$1" conv=notrunc 2>/dev/null || exit 1
echo "byte $1 of ${log#./} was $was and is $(($(od -A n -t u1 -j "$1" -N 1 "$log")))${2:+, in the key $2}"
