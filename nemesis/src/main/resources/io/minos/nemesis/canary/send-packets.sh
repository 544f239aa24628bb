# shellcheck shell=sh
# Runs in a network namespace of its own, and sends datagrams over its loopback through a rule of nftables.
# Arguments: how many, the rule, and a command that prepares the device.
# Prints how many have arrived and how often a queue has held some back, or "refused" and what the kernel said.
PATH=$PATH:/usr/sbin:/sbin
said=$({ ip link set dev lo up && eval "$3" && nft "table ip canary {
  chain leaving { type filter hook output priority 0; udp dport 9 $2 ; }
  chain arriving { type filter hook input priority 0; udp dport 9 counter drop; }
}"; } 2>&1) || { echo "refused ${said:-without a reason}"; exit 0; }
# shellcheck disable=SC2016 # The inner shell expands it.
bash -c 'for ((i = 0; i < $0; i++)); do echo >/dev/udp/127.0.0.1/9; done' "$1" 2>/dev/null
nft list chain ip canary arriving | sed -n 's/.*counter packets \([0-9]*\).*/\1/p'
[ -z "$3" ] || tc -s qdisc show dev lo | sed -n 's/.*overlimits \([0-9]*\).*/\1/p'
