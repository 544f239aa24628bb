# shellcheck shell=sh
# The delay is in microseconds, the most that every strace takes. After it, the next call is delayed. strace would
# also keep a dying process from ending, so it is killed when no other thread is left.
strace -qq -o /dev/null -e inject=all:delay_enter=2000000000 -p "$1" </dev/null >/dev/null 2>&1 &
tracer=$!
while ! grep -q "^TracerPid:[[:space:]]*$tracer\$" "/proc/$1/status"; do
  grep -qs '^State:[[:space:]]*[^Z[:space:]]' "/proc/$tracer/status" || {
    echo "strace cannot attach to thread $1: it has ended, or another fault traces it"; exit 1; }
  sleep 0.005 2>/dev/null || sleep 1
done
{ while grep -qs '^State:[[:space:]]*[RSDT]' "/proc/$1"/task/*/status; do sleep 0.2 || sleep 1; done
  kill -s KILL "$tracer"; } </dev/null >/dev/null 2>&1 &
# shellcheck disable=SC2034 # The command that detaches the tracer uses it.
watcher=$!
