# shellcheck shell=sh
# Waits for the end of the input, and then takes away what was held, unless that was revoked.
heard=$(listen "$@")
[ "$heard" = revoked ] || (:
TAKE_AWAY_COMMAND
) </dev/null >&2
printf '\n--minos-removed-- %s %s\n' $? "$heard"
