#!/bin/sh
set -e
# shellcheck source=/dev/null
. "${0%/*}/helper_etcd.sh"

call range "{\"key\":\"$(printf example/ | base64)\",\"range_end\":\"$(printf example0 | base64)\"}" >stored
while read -r key; do
  grep -qF "\"$key\"" stored && found=true || found=false
  assert always "$found" "An acknowledged write is stored" "$key"
done <acknowledged
