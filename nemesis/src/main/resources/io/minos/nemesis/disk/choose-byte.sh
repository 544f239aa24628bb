# shellcheck shell=sh disable=SC2154 # choose-file.sh runs first, and sets log.
# od shows 16 bytes a line. Where none of them is zero, there are contents, and not the length of a record: whoever
# reads that one wrong may take the rest for unwritten.
# shellcheck disable=SC2046 # No output means no argument.
set -- $(od -A d -t u1 "$log" | awk -v where="$3" 'NF == 17 && !/ 0( |$)/ { at[n++] = $1 } END { if (n > 0) printf "%d", at[int(n * where / 1000)] }')
