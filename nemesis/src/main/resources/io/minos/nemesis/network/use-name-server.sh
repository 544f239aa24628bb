# shellcheck shell=sh
# Argument: its address. The second file keeps questions from this machine's own resolver, such as systemd's.
cover() { file=$(mktemp) && chmod a+r "$file" && echo "$2" >"$file" && mount --bind "$file" "$1"; covered=$?; rm -f "$file"; return $covered; }
cover /etc/resolv.conf "nameserver $1" && { [ ! -e /etc/nsswitch.conf ] || cover /etc/nsswitch.conf 'hosts: files dns'; }
