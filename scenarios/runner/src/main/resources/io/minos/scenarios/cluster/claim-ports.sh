# shellcheck shell=sh
# Arguments: the address, the first port to try, and how many are wanted. Prints them. A claim is a link to the
# script's process, and so is void when that was killed. A host without a /tmp to write in gives its free ports
# unclaimed.
used=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | while read -r _ local _; do echo "${local##*:}"; done)
port=$(($2 - 1)) wanted=$3 mine=
while [ "$wanted" -gt 0 ]; do
  port=$((port + 1))
  case $used in *$(printf %04X "$port")*) continue;; esac
  claim=/tmp/minos-port-$1-$port
  [ -L "$claim" ] && [ ! -e "$(readlink "$claim")" ] && rm -f "$claim" 2>/dev/null
  if ln -s "/proc/$$/stat" "$claim" 2>/dev/null; then mine="$mine $port"; elif [ -L "$claim" ]; then continue; fi
  echo "port $port"
  wanted=$((wanted - 1))
done
