# shellcheck shell=sh
# Its arguments are the directory, pairs of a file and its text, "--", and the command.
while [ "$1" != -- ]; do
  mkdir -p "${1%/*}" && printf %s "$2" >"$1" || exit 1
  shift 2
done
shift
# The draft of a bug report quotes this line, so it must work in a shell.
line=+
for word; do
  case $word in
    '' | *[!A-Za-z0-9_@%+=:,./-]*) word="'$(printf %s "$word" | sed "s/'/'\\\\''/g")'" ;;
  esac
  line="$line $word"
done
printf '%s\n' "$line" >&2
cd "$0" && exec "$@"
