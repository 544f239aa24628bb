# shellcheck shell=sh
# Arguments: a directory, and the contents of its three files.
umask 077 && mkdir -p "$1" && cd "$1" &&
printf %s "$2" >ca.pem && printf %s "$3" >cert.pem && printf %s "$4" >key.pem
