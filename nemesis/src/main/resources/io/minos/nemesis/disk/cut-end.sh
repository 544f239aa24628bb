# shellcheck shell=sh disable=SC2154 # choose-file.sh runs first, and sets log.
# Logs are often allocated beforehand: they end with the last byte that is not zero. A * stands for lines like the one
# before it.
end=$(od -A d -t u1 "$log" | awk '
    $1 == "*" { again = filled; next }
    again { end = $1; again = 0 }
    { filled = 0; for (i = NF; i > 1; i--) if ($i != 0) { end = $1 + i - 1; filled = 1; break } }
    END { printf "%d", end }')
# $3 is the number of bytes that remain or, with a minus sign, that are lost.
case $3 in
  -*) remains=$((end + $3)); [ "$remains" -gt 0 ] || exit 0 ;;
  *) remains=$3; [ "$remains" -lt "$end" ] || exit 0 ;;
esac
dd if=/dev/null of="$log" bs=1 seek="$remains" 2>/dev/null || exit 1
echo "${log#./} had $end bytes, and has $(($(wc -c < "$log")))"
