# shellcheck shell=sh
# The kernel's table has a line of names and one of values.
awk '$1 == "TcpExt:" { if (at) print $at; for (i = 2; i <= NF; i++) if ($i == "TCPOFOQueue") at = i }' /proc/net/netstat
