# shellcheck shell=sh
# As long as the image can be seen, it is not mounted. Who was killed may hold a file for a moment longer.
tries=0
until [ -e "$1/image" ]; do
  said=$(umount "$1" 2>&1) && continue
  tries=$((tries + 1)); [ $tries -lt 50 ] || { echo "$said"; exit 1; }
  sleep 0.1
done
said=$(LC_ALL=C e2fsck -p "$1/image" 2>&1); status=$?
# After an error, e2fsck frees the files that were deleted while they were open only if it is told to.
case $status:$said in
  4:*"orphan linked list"*) said=$(e2fsck -y "$1/image" 2>&1); status=$? ;;
esac
[ $status -lt 4 ] || { echo "$said"; exit 1; }
mount -o loop,discard,commit=300 "$1/image" "$1"
