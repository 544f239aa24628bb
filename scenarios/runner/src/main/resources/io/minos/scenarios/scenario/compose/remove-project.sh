# shellcheck shell=sh
# Arguments: a label, the directory of private copies, the tools image, and the engine's command. Removes whatever has
# the label. The network goes last, because a later run recognizes an abandoned project by it.
label=$1 copies=$2 tools=$3; shift 3
[ -z "$(find "$copies" -maxdepth 0 -type d -user root 2>/dev/null)" ] ||
  umount -l "$copies"/disks/* "$copies"/disks/.trial 2>/dev/null
for _ in 1 2 3 4 5; do
  # Podman keeps a container for as long as another one shares its network.
  "$@" ps -aq --filter "label=$label" --filter label=io.minos.service | xargs -r "$@" rm -fv
  "$@" ps -aq --filter "label=$label" | xargs -r "$@" rm -fv &&
    "$@" volume ls -q --filter "label=$label" | xargs -r "$@" volume rm &&
    # A container may have given its files to another user.
    { rm -rf "$copies" || { "$@" run --rm --network=none -v "$copies:/copies" "$tools" find /copies -mindepth 1 -delete
      rmdir "$copies"; }; } &&
    networks=$("$@" network ls -q --filter "label=$label") && echo "$networks" | xargs -r "$@" network rm && exit
  sleep 1
done
exit 1
