# shellcheck shell=sh
# Arguments: mariadbd, the node's directory, the script that creates the system tables, the hash of the password,
# whether it runs Galera, a view to replace the saved one or an empty word, and the server's options.
set -eu
server=$1 home=$2 tables=$3 hash=$4 galera=$5 view=$6
shift 6
# The profiles recognise some known bugs by this line.
printf '%s Options: %s\n' "$(date '+%F %T')" "$*"
umask 077
mkdir -p "$home/tmp"
cd "$home"
set -- --defaults-file=/dev/null "$@" --tmpdir="$home/tmp" --socket= --pid-file="$home/tmp/pid" --skip-name-resolve \
  --loose-feedback=OFF --local-infile=OFF --secure-file-priv="$home/tmp"
[ "$(id -u)" != 0 ] || set -- "$@" --user=root

prepare_galera() {
  # All new nodes have the same empty database, so none needs a state transfer.
  printf '%s\n' 'version: 2.1' 'uuid: 00000000-0000-1000-8000-000000000001' 'seqno: 0' >new/grastate.dat
  # In a state transfer, rsync would wait for a name server, and the donor would sync the disks of all nodes.
  cat >transfer.bash <<'END'
rsync() { [ "$1" != --daemon ] || exec rsync "$@" --dparam=reverselookup=no; command rsync "$@"; }
sync() { command sync -f .; }
END
}

# mariadb-install-db would add accounts for root, and take seconds for help texts and views.
if [ ! -d db ]; then
  rm -rf new
  mkdir new
  {
    printf '%s\n' 'CREATE DATABASE minos;' 'CREATE DATABASE IF NOT EXISTS mysql;' 'USE mysql;'
    cat "$tables"
    printf '%s\n' 'FLUSH PRIVILEGES;' "GRANT ALL ON minos.* TO minos IDENTIFIED BY PASSWORD '$hash';"
  } | "$server" "$@" --datadir="$home/new" --bootstrap --log-warnings=0 --skip-log-bin --loose-wsrep-on=OFF
  [ "$galera" = false ] || prepare_galera
  sync -f new
  mv new db
  sync .
fi
set -- "$server" "$@" --datadir="$home/db"
[ "$galera" = true ] || exec "$@"

# After a crash only InnoDB knows the node's position. The systemd unit finds it in the same way, with galera_recovery.
if ! grep -qs '^seqno: *[0-9]' db/grastate.dat; then
  status=0
  recovery=$("$@" --wsrep-recover --skip-networking 2>&1) || status=$?
  printf '%s\n' "$recovery"
  [ "$status" = 0 ] || exit "$status"
  set -- "$@" --wsrep-start-position="$(printf '%s\n' "$recovery" | sed -n 's/.*WSREP: Recovered position: //p')"
fi
[ -z "$view" ] || printf '%s\n' "$view" >db/gvwstate.dat
# Started by root, the rsync daemon of a state transfer would become nobody, who cannot write the node's files.
[ "$(id -u)" != 0 ] || set -- unshare --user --map-user=65534 --map-group=65534 "$@"
BASH_ENV=../transfer.bash exec "$@"
