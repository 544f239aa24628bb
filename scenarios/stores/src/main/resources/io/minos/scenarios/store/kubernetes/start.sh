# shellcheck shell=sh
mkdir -p "$1" && cd "$1" && shift && umask 077 || exit 1
printf '%s,minos,minos,system:masters\n' "$MINOS_TOKEN" > tokens.csv && printf %s "$MINOS_KEY" > accounts.key || exit 1
exec "$@"
