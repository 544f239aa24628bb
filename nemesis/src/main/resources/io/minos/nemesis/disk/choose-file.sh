# shellcheck shell=sh
cd "$1" && log=$(find . -type f -size +0 -path "./$2" -exec ls -t {} + \
  | awk -v choice="$4" '{ files[n++] = $0 } END { if (n > 0) print files[choice % n] }') || exit 1
[ -n "$log" ] || exit 0
