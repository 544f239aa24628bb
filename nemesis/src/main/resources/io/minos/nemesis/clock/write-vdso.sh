# shellcheck shell=sh
# Writes bytes into vDSOs: $1 are processes with their addresses, $2 where functions begin, and what follows are
# places and bytes for printf. No thread may have begun a function whose beginning changes.
processes=$1 functions=$2; shift 2
for process in $processes; do
  pid=${process%:*} start=${process#*:} inside=running looks=0
  for function in $functions; do for byte in 1 2 3 4; do inside="$inside|$(printf %x $((start + function + byte)))\$"; done; done
  grep -q "^$(printf %x "$start")-.*vdso" "/proc/$pid/maps" 2>/dev/null || continue # it has ended
  resume="kill -CONT $pid"; grep -q '^State:.T' "/proc/$pid/status" && resume=: # somebody else has stopped it
  trap '$resume' EXIT
  kill -STOP "$pid"
  while cat /proc/"$pid"/task/*/syscall 2>/dev/null | grep -qE "$inside"; do
    looks=$((looks + 1)); [ $looks -lt 300 ] || { echo "the threads of process $pid do not stand still"; exit 1; }
    sleep 0.01
  done
  place=
  for word; do
    if [ -z "$place" ]; then place=$word; continue; fi
    printf %b "$word" | dd of="/proc/$pid/mem" bs=1 seek=$((start + place)) conv=notrunc 2>/dev/null || { echo "the memory of process $pid cannot be written"; exit 1; }
    place=
  done
  $resume
  trap - EXIT
done
