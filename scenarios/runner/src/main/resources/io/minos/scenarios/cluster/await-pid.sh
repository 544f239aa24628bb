# shellcheck shell=sh
# It gives up, because the host does not end a command whose connection is lost.
tries=0; until [ -s "$1" ] || [ $tries = 200 ]; do tries=$((tries + 1)); sleep 0.05; done
tr '\0' '\n' <"$1" | sed -n 's/^P//p'
