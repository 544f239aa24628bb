# shellcheck shell=sh disable=SC2154,SC2086 # throttle.sh has set the variables, and pids is a list.
# The loop may be sending its last SIGSTOP while it is killed.
if [ -n "$group" ]; then leave; else
  kill -s KILL "$cycle"; kill -s CONT $pids; sleep 0.1; kill -s CONT $pids; true
fi 2>/dev/null
