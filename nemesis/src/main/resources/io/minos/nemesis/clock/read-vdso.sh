# shellcheck shell=sh
# Prints each process with the address of its vDSO, and then the vDSO.
# shellcheck disable=SC2013 # The file has the pids on one line.
tree() { echo "$1"; for child in $(cat /proc/"$1"/task/*/children 2>/dev/null); do tree "$child"; done; }
for pid in $(tree "$1"); do
  range=$(grep '\[vdso]' "/proc/$pid/maps" 2>/dev/null) || continue
  range=${range%% *}
  start=$((0x${range%-*})) end=$((0x${range#*-}))
  echo "$pid:$start"
  [ -n "$image" ] || image=$(dd if="/proc/$pid/mem" bs=4096 skip=$((start / 4096)) count=$(((end - start) / 4096)) 2>/dev/null | od -An -v -tx1)
done
echo "$image"
