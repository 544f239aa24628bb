# shellcheck shell=sh
# Arguments: the engine's command. Makes an image of the programs of this machine that faults use, unless the engine
# has it already, and prints its name. So nothing is downloaded, and the user's images need no tool.
programs=$(for name in sh bash awk cat cksum cmp cut date dd du env find grep gzip head ip ls mkdir nft od printf \
    readlink rm rmdir sed sleep sort stat tail tar tc timeout tr wc; do
  for directory in /usr/bin /bin /usr/sbin /sbin; do
    [ -x "$directory/$name" ] && echo "$directory/$name" && break
  done
done)
# shellcheck disable=SC2086 # It is a list.
image=localhost/minos-tools:$(stat -L -c '%n %s %Y' $programs | cksum | cut -d ' ' -f 1)
if ! "$@" image inspect "$image" >/dev/null 2>&1; then
  # shellcheck disable=SC2086 # It is a list.
  { echo "$programs"; ls /etc/protocols; ldd $programs | sed -n 's|^[^/]*\(/.*\) (0x.*|\1|p'; } 2>/dev/null |
    sort -u | cut -c 2- | tar -C / -chf - -T - |
    "$@" import --change 'ENV PATH=/usr/bin:/bin:/usr/sbin:/sbin' - "$image" >/dev/null || exit 1
fi
echo "$image"
