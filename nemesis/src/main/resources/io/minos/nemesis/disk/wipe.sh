# shellcheck shell=sh
cd "$1" && files=$(find . -type f | wc -l) && find . -mindepth 1 -delete || exit 1
[ "$files" -eq 0 ] || echo "its $((files)) files are gone"
