# shellcheck shell=sh
# Its arguments are the directory, pairs of a file and its text, "--", and the command.
while [ "$1" != -- ]; do
  mkdir -p "${1%/*}" && printf %s "$2" >"$1" || exit 1
  shift 2
done
shift
printf '+ %s\n' "$*" >&2
cd "$0" && exec "$@"
