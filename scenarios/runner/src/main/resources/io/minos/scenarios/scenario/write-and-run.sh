# shellcheck shell=sh
# Its arguments are the directory, pairs of a file and its text, "--", and the command.
while [ "$1" != -- ]; do
  mkdir -p "${1%/*}" && printf %s "$2" >"$1" || exit 1
  shift 2
done
shift
# The draft of a bug report quotes this line, so it must work in a shell.
# The names have a prefix, because the node would inherit a change to an exported variable.
minos_line=+
for minos_word; do
  case $minos_word in
    '' | *[!A-Za-z0-9_@%+=:,./-]*) minos_word="'$(printf %s "$minos_word" | sed "s/'/'\\\\''/g")'" ;;
  esac
  minos_line="$minos_line $minos_word"
done
printf '%s\n' "$minos_line" >&2
cd "$0" && exec "$@"
