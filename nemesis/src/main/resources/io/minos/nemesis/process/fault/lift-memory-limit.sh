# shellcheck shell=sh
# Ends the loop $2, which enforces the limit of the cgroup $1, and lifts that limit. It then prints how often the kernel
# had to reclaim memory there, and how many processes it has killed. In this order, no kill can come after the count.
cd "$1" || exit 1
kill -KILL "$2"
while [ -e "/proc/$2/exe" ]; do sleep 0.01; done
if [ -f memory.max ]; then
  echo max >memory.max || exit 1
  sed -n 's/^max //p' memory.events
  sed -n 's/^oom_kill //p' memory.events
else
  echo -1 >memory.limit_in_bytes || exit 1
  cat memory.failcnt
  sed -n 's/^oom_kill //p' memory.oom_control
fi
