# shellcheck shell=sh
# Arguments: size and mount point of a tmpfs, which gets the image and is then covered by it. An error turns the file
# system read-only, as most systems have it.
truncate -s "$1" "$2/image" && mkfs.ext4 -q -m 0 -b 4096 -e remount-ro "$2/image" && mount -o loop,discard,commit=300 "$2/image" "$2" &&
  touch "$2/SYNCED_FILE" && sync "$2/SYNCED_FILE"
