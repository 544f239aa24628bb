# shellcheck shell=sh
contents() { find . -type f -exec cksum {} + | sort | cksum; }
# The mount points of volumes stay.
empty() { find . ! -type d -delete && { find . -mindepth 1 -delete 2>/dev/null; true; }; }
cd "$1" && gzip -t "$1.earlier.tar.gz" && was=$(contents) && empty && gzip -dc "$1.earlier.tar.gz" | tar -xf - && rm "$1.earlier.tar.gz" || exit 1
# The store will not sync its old files again, so a later power cut must not take them.
find . \( -type f -o -type d \) -exec sync {} + 2>/dev/null || true
[ "$was" = "$(contents)" ] || echo "its files are an older copy of themselves"
