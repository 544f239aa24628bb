# shellcheck shell=sh
contents() { find . -type f -exec cksum {} + | sort | cksum; }
cd "$1" && gzip -t "$1.earlier.tar.gz" && was=$(contents) && find . -mindepth 1 -delete && gzip -dc "$1.earlier.tar.gz" | tar -xf - && rm "$1.earlier.tar.gz" || exit 1
[ "$was" = "$(contents)" ] || echo "its files are an older copy of themselves"
