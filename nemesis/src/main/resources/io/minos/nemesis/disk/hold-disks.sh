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
for point in "$all/$TRIAL" "$@"; do while umount -l "$point"; do :; done; rmdir "$point"; done 2>/dev/null
rmdir "$all" 2>/dev/null
