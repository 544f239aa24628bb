# shellcheck shell=sh
# Arguments: its options. dnsmasq returns when it listens.
file=$(mktemp) || exit 1
dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --bind-interfaces --pid-file="$file" "$@" </dev/null
server=$(cat "$file"); rm -f "$file"
[ -n "$server" ] || exit 1
