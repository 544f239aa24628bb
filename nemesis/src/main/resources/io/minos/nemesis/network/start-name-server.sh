# shellcheck shell=sh
# Arguments: its records as in a hosts file, and its options. dnsmasq returns when it listens. It keeps its user, since
# another one might not reach the records. Prints its process and the file of the records.
file=$(mktemp) && records=$(mktemp) || exit 1
printf %s "$1" >"$records"; shift
dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --addn-hosts="$records" --user=root --bind-interfaces \
  --pid-file="$file" "$@" </dev/null
server=$(cat "$file"); rm -f "$file"
[ -n "$server" ] || { rm -f "$records"; exit 1; }
echo "$server"
echo "$records"
