# shellcheck shell=sh
trap '' INT HUP TERM PIPE
read -r word
[ "$word" = hold ] || {
  echo 'it passes no input on, and so would not learn that Minos is gone; docker and kubectl do with -i'
  exit 1
}
