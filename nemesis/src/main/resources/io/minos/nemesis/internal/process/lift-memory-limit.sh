# shellcheck shell=sh
# Ends the loop $2, which enforces the limit of the cgroup $1, and lifts that limit. It then prints how often the kernel
# had to reclaim memory there, and how many processes it has killed. In this order, no kill can come after the count.
cd "$1" || exit 1
kill -KILL "$2"
while [ -e "/proc/$2/exe" ]; do sleep 0.01; done
if [ -f memory.max ]; then
  limit=$(cat memory.max)
  echo max >memory.max || exit 1
  none=max reclaims=$(sed -n 's/^max //p' memory.events) kills=memory.events
else
  limit=$(cat memory.limit_in_bytes)
  echo -1 >memory.limit_in_bytes || exit 1
  none=$(cat memory.limit_in_bytes) reclaims=$(cat memory.failcnt) kills=memory.oom_control
fi
# A limit is set only when it has been exceeded, and the kernel does not count that first reclaim.
[ "$limit" = "$none" ] || reclaims=$((reclaims + 1))
echo "$reclaims"
sed -n 's/^oom_kill //p' "$kills"
