# shellcheck shell=sh
# Lifts the limit of the cgroup $1, and then prints how often the kernel had to reclaim memory at that limit, and how
# many processes it has killed there. In this order, no kill can come after the count.
cd "$1" || exit 1
if [ -f memory.max ]; then
  echo max >memory.max || exit 1
  sed -n 's/^max //p' memory.events
  sed -n 's/^oom_kill //p' memory.events
else
  limit=$(cat memory.limit_in_bytes)
  echo -1 >memory.limit_in_bytes || exit 1
  # The kernel also counts a failure when it has only tried to charge several pages in advance.
  if [ "$(cat memory.max_usage_in_bytes)" -ge "$limit" ]; then cat memory.failcnt; else echo 0; fi
  sed -n 's/^oom_kill //p' memory.oom_control
fi
