# shellcheck shell=sh
# Arguments: the directory of the programs, the node's directory, whether this node creates the database, the
# connection string that finds the primary, and the server's options.
programs=$1 data=$2/postgres created=$2.created creates=$3 primary=$4; shift 4

# PostgreSQL refuses to run as root. In a user namespace root has another number, and keeps its files. The namespace
# for IPC ends with the server, and so does the shared memory of a server that is killed.
as='unshare --user --map-user=65534 --map-group=65534 --ipc' memory=sysv
if ! $as true 2>/dev/null; then
  [ "$(id -u)" != 0 ] || { echo 'error: as root, PostgreSQL needs user namespaces; run Minos as another user'; exit 1; }
  as='' memory=mmap
fi

create() {
  # After an error, initdb may quote the statement that sets the password.
  output=$(printenv PGPASSWORD | $as "$programs/initdb" -D "$data.new" -U "$PGUSER" --pwfile=/dev/stdin \
    -A scram-sha-256 --locale=C -E UTF8 --wal-segsize=1 --data-checksums --no-sync 2>&1) \
    || { printf '%s\n' "$output" | grep -v PASSWORD; return 1; }
  printf 'host %s all all scram-sha-256\n' all replication >"$data.new/pg_hba.conf"
}

copy() {
  until $as "$programs/pg_basebackup" -d "$primary" -D "$data.new" -c fast -w --no-manifest --no-sync; do
    rm -rf "$data.new"; sleep 0.5
  done
  : >"$data.new/standby.signal"
}

if [ ! -e "$data" ]; then
  rm -rf "$data.new"
  # The mark outlives a wipe of the node's directory, after which a new database would be a second primary.
  if [ "$creates" = true ] && { [ -z "$primary" ] || [ ! -e "$created" ]; }; then create; else copy; fi || exit 1
  sync -f "$data.new" && mv "$data.new" "$data" && : >"$created" && sync -f "$data" || exit 1
fi

# The last server has ended. It may have left an empty lock file, which PostgreSQL refuses.
rm -f "$data/postmaster.pid"
# Without a namespace, the one System V segment is marked to go with its last process.
[ -n "$as" ] || (
  while sleep 0.2 && kill -0 $$; do
    ipcrm -m "$(awk 'NR == 7 { print $2 }' "$data/postmaster.pid")" && break
  done 2>/dev/null &
)
exec $as "$programs/postgres" -D "$data" -c "dynamic_shared_memory_type=$memory" -c "primary_conninfo=$primary" "$@"
