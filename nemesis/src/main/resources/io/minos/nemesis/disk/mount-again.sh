# shellcheck shell=sh
# As long as the image can be seen, it is not mounted. Who was killed may hold a file for a moment longer.
tries=0
until [ -e "$1/image" ]; do
  said=$(umount "$1" 2>&1) && continue
  tries=$((tries + 1)); [ $tries -lt 50 ] || { echo "$said"; exit 1; }
  sleep 0.1
done
said=$(e2fsck -p "$1/image" 2>&1); [ $? -lt 4 ] || { echo "$said"; exit 1; }
mount -o loop,discard,commit=300 "$1/image" "$1"
