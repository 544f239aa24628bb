# shellcheck shell=sh
# Arguments: a host's name or address, and a port in hexadecimal. The host itself is asked for the address: names of a
# cluster are often known only there.
case $1 in *[!0-9.]*) address=$(getent ahostsv4 "$1" | { read -r first rest; echo "$first"; });; *) address=$1;; esac
case $address in
  127.*) ;; # All of these are local, but the kernel lists only 127.0.0.1.
  *) grep -B 1 'host LOCAL' /proc/net/fib_trie | grep -qwF -e "-- ${address:-none}" || exit 0 ;;
esac
if grep -qs ":$2 0*:0000 0A" /proc/net/tcp /proc/net/tcp6; then echo "at $address"; else echo "closed $address"; fi
