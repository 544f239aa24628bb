# shellcheck shell=sh

# call METHOD JSON sends a request to a random node, and prints the response.
call() {
  curl -fsS --noproxy '*' -m 2 -d "$2" "http://$(echo "$MINOS_ENDPOINTS" | tr , '\n' | shuf -n 1)/v3/kv/$1"
}

# assert TYPE CONDITION MESSAGE KEY writes what an SDK would, since the shell has none.
assert() {
  printf '{"antithesis_assert":{"assert_type":"%s","condition":%s,"message":"%s","details":{"key":"%s"},%s}}\n' \
    "$@" "\"hit\":true,\"must_hit\":true,\"location\":{\"file\":\"${0##*/}\"}" >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"
}
