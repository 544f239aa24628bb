# shellcheck shell=sh
# PostgreSQL refuses to run as root. In a user namespace root has another number, and keeps its files.
programs=$1 data=$2/postgres; shift 2
[ "$(id -u)" != 0 ] || as='unshare --user --map-user=65534 --map-group=65534'
if [ ! -e "$data" ]; then
  mkdir -p "$data.new" && (umask 077 && printf %s "$MINOS_PASSWORD" > "$data.password") || exit 1
  $as "$programs/initdb" -D "$data.new" -U minos --pwfile="$data.password" -A scram-sha-256 \
    --locale=C -E UTF8 --wal-segsize=1 && mv "$data.new" "$data" && sync -f "$data" || exit 1
fi
exec $as "$programs/postgres" -D "$data" "$@"
