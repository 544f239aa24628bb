# shellcheck shell=sh
cd "$1" && files=$(find . -type f -path "./$2" -print -exec rm -f {} + | wc -l) || exit 1
[ "$files" -eq 0 ] || printf 'its %d files that match %s are gone\n' $((files)) "$2"
