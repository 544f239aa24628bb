# shellcheck shell=sh
# Arguments: size, mount points; $MORE is done to each. A terminal's interrupt is for the run, which then closes this
# in order.
trap '' INT HUP TERM
disk() { mount -t tmpfs -o "size=$1,mode=0711" minos-disk "$2" && eval "$MORE"; }
all=${2%/*}; size=$1; shift
disk "$TRIAL_BYTES" "$all/$TRIAL" || exit 1
for point in "$@"; do disk "$size" "$point" && mkdir -m 755 "$point/data" && sync "$point" || exit 1; done
echo ready
while read -r _; do :; done
# A disk may be a device on top of its tmpfs. Each round unmounts one layer of all disks, until all are removed.
for _ in 1 2 3 4; do
  umount -l "$all/$TRIAL" "$@"
  rmdir "$all/$TRIAL" "$@" "$all"
  [ -d "$all" ] || break
done 2>/dev/null
