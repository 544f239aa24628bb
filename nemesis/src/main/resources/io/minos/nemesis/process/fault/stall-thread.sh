# shellcheck shell=sh
# The delay is in microseconds, the most that every strace takes. After it, the next call is delayed. strace would
# also keep a dying process from ending, so it is killed when no other thread is left.
# Arguments: the thread, and the node's processes. These count as the other threads of a process that has only one.
others="/proc/$1/task/*/status"
if grep -qs '^Threads:[[:space:]]*1$' "/proc/$1/status"; then
  for pid in $2; do others="$others /proc/$pid/status"; done
fi
strace -qq -o /dev/null -e inject=all:delay_enter=2000000000 -p "$1" </dev/null >/dev/null 2>&1 &
tracer=$!
while ! grep -q "^TracerPid:[[:space:]]*$tracer\$" "/proc/$1/status"; do
  grep -qs '^State:[[:space:]]*[^Z[:space:]]' "/proc/$tracer/status" || {
    echo "strace cannot attach to thread $1: it has ended, or another fault traces it"; exit 1; }
  sleep 0.005 2>/dev/null || sleep 1
done
# shellcheck disable=SC2086 # It is a list of patterns.
{ while grep -qs '^State:[[:space:]]*[RSDT]' $others; do sleep 0.2 || sleep 1; done
  kill -s KILL "$tracer"; } </dev/null >/dev/null 2>&1 &
# shellcheck disable=SC2034 # The command that detaches the tracer uses it.
watcher=$!
