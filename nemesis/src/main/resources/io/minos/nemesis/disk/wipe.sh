# shellcheck shell=sh
cd "$1" && files=$(find . -type f | wc -l) && find . ! -type d -delete || exit 1
find . -mindepth 1 -delete 2>/dev/null # The mount points of volumes stay.
[ "$files" -eq 0 ] || echo "its $((files)) files are gone"
