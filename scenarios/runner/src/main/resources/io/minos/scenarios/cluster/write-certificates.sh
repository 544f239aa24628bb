# shellcheck shell=sh
# Arguments: a directory, and its two certificates. The private key comes from stdin.
umask 077 && mkdir -p "$1" && cd "$1" &&
printf %s "$2" >ca.pem && printf %s "$3" >cert.pem && cat >key.pem && [ -s key.pem ]
