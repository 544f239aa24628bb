# shellcheck shell=sh
# On another host a node is a session, which its first process has begun, and all descendants of that session.
# Where reaper.pl has started it, its daemons have become children of that script.
members() (
  root=$1 found=" $1 " before='' reaper=
  { IFS= read -r stat <"/proc/$root/stat"; } 2>/dev/null
  stat=${stat##*) ? }
  { read -r name <"/proc/${stat%% *}/comm"; } 2>/dev/null && [ "$name" = minos-reaper ] && reaper=${stat%% *}
  while [ "$found" != "$before" ]; do
    before=$found
    for process in /proc/[0-9]*; do
      case $found in *" ${process#/proc/} "*) continue;; esac
      { IFS= read -r stat <"$process/stat"; } 2>/dev/null || continue
      # shellcheck disable=SC2086 # The fields become the arguments.
      set -- ${stat##*) }
      case $found in *" $2 "*) ;; *) [ "$4" = "$root" ] || [ "$2" = "$reaper" ] || continue;; esac
      found="$found${process#/proc/} "
    done
  done
  for pid in $found; do echo "$pid"; done
)
