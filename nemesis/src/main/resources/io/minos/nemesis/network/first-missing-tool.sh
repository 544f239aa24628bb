# shellcheck shell=sh
for tool; do
  command -v "${tool%:*}" >/dev/null || { echo "needs ${tool%:*}: apt install ${tool#*:}"; break; }
done
