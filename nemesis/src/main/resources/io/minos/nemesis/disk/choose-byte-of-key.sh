# shellcheck shell=sh disable=SC2154 # choose-file.sh runs first, and sets log.
# With fewer than three occurrences the chosen one could be in the last record, which a store may drop as torn.
# shellcheck disable=SC2046,SC2086 # The keys and the output are lists of words.
set -- $(tr '\000' '\n' < "$log" | LC_ALL=C grep -a -b -o -F -e "$(printf '%s\n' $5)" 2>/dev/null \
  | awk -F : -v where="$3" '
    { at[NR] = $1 + length($2) - 1; key[NR] = $2 }
    END { i = int(NR * where / 1000) + 1; if (NR >= 3) printf "%d %s", at[i], key[i] }')
