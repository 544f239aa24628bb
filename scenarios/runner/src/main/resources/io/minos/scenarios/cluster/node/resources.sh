# Lists what a node holds, one thing a line. $1 has the ids of its processes, $2 is its data directory, and $3 is
# that directory as the node sees it. The other arguments are the tests by which find selects files.
pids=$1 data=$2 own=$3
shift 3
echo "processors $(grep -c '^processor' /proc/cpuinfo)"
echo "data $(readlink -f "$own" || echo "$own")"
for pid in $pids; do
  for task in "/proc/$pid/task/"*; do
    if [ -e "$task" ]; then echo thread; fi
  done
  # shellcheck disable=SC2012 # BusyBox's find cannot print the target of a link.
  QUOTING_STYLE=literal ls -l "/proc/$pid/fd" | sed -n "s/^.* [0-9][0-9]* -> /descriptor $pid /p"
done 2>/dev/null
find "$data/." \( "$@" \) 2>/dev/null | sed 's/.*/file/'
