# shellcheck shell=sh
# Opens the memory of a process that is not its child, which takes the same right. A trial covers Yama, a container's
# capabilities and security modules at once.
sleep 10 >/dev/null 2>&1 &
dd if="/proc/$!/mem" of=/dev/null count=0 2>/dev/null || echo refused
kill -s KILL $! 2>/dev/null
exit 0
