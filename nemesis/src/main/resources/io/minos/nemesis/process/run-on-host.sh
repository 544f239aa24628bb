# shellcheck shell=sh
# A file takes the output, since ssh would wait for whatever the line leaves in the background.
# shellcheck disable=SC2094 # It is written first, and read afterwards.
file=$(mktemp) && exec 3>"$file" 4<"$file" && rm "$file" || exit 1
sh -c "$1" >&3 2>&3 3>&- 4<&-; status=$?
cat <&4; exit $status
