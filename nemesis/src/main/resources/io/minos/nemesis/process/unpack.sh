# shellcheck shell=sh
# Arguments: a directory of this machine, and a command that prints an archive after the first marker.
to=$1; shift
unpack() {
  while read -r line && [ "$line" != BEGIN_LINE ]; do :; done
  tar -C "$to" -xf - && cat >/dev/null
}
failed=$({ { "$@" 3>&- || echo yes >&3; } | unpack; } 3>&1) && [ -z "$failed" ]
