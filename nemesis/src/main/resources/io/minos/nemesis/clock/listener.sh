# shellcheck shell=sh
# Prints the pid of the first process, of those given as pid:address, that holds a listening TCP socket (state 0A).
# Later ones may be short-lived workers that have inherited the socket.
for process; do
  pid=${process%:*}
  files=$(ls -l "/proc/$pid/fd" 2>/dev/null)
  held=$(grep -h ' 0A ' "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null |
    while read -r _ _ _ _ _ _ _ _ _ inode _; do
      case $files in (*"socket:[$inode]"*) echo "$inode" ;; esac
    done)
  if [ -n "$held" ]; then echo "$pid"; break; fi
done
