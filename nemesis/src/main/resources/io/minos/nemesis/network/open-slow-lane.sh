# shellcheck shell=sh
# Arguments: where packets go. Each counts as 60,000 bytes at least, which take 20 ms at this rate. A queue of the
# host's owner is not replaced: adding fails then.
ours=
close() { for device in $ours; do tc qdisc del dev "$device" root; done; }
for device in $(for to in "$@"; do ip -o route get "$to" | sed 's/.* dev \([^ ]*\).*/\1/'; done | sort -u); do
  tc qdisc add dev "$device" root handle 1: htb || { echo "$device has a queue already, or the kernel has no htb"; close; exit 1; }
  ours="$ours $device"
  tc class add dev "$device" parent 1: classid 1:2 htb rate 24mbit overhead 60000 burst 1 cburst 1 quantum 1500 || { close; exit 1; }
done
