# One node: a Redis server, and the Sentinel beside it. Both keep what they learn of the cluster in their files, which are therefore written once.
# $1 the server's program, $2 the data directory, $3 and $4 where server and Sentinel listen, $5 and $6 where other nodes reach the two,
# $7 where they reach the first master, $8 how many Sentinels must agree, $9 and $10 lines for the files of server and Sentinel;
# the rest are directives for the server. Each address is a host, a blank and a port.
server=$1 data=$2 listen=$3 sentinel=$4 reached=$5 sentinel_reached=$6 master=$7 quorum=$8 settings=$9 sentinel_settings=${10}
shift 10
mkdir -p "$data" && cd "$data" || exit 1
if [ ! -e sentinel.conf ]; then
  cat > redis.conf <<END || exit 1
bind ${listen% *}
port ${listen#* }
$settings
replica-announce-ip ${reached% *}
replica-announce-port ${reached#* }
END
  [ "$master" = "$reached" ] || echo "replicaof $master" >> redis.conf
  cat > sentinel.new <<END || exit 1
bind ${sentinel% *}
port ${sentinel#* }
protected-mode no
sentinel monitor minos $master $quorum
$sentinel_settings
sentinel announce-ip ${sentinel_reached% *}
sentinel announce-port ${sentinel_reached#* }
END
  # A power cut must not take what Minos has written, since that would be no fault of the store.
  sync redis.conf sentinel.new && mv sentinel.new sentinel.conf && sync . || exit 1
fi
# The addresses are repeated, so that a process whose file was damaged does not listen on all interfaces.
"$server" sentinel.conf --bind "${sentinel% *}" --port "${sentinel#* }" --sentinel &
exec "$server" redis.conf --bind "${listen% *}" --port "${listen#* }" "$@"
