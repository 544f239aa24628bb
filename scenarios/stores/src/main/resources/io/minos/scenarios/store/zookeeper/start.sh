# shellcheck shell=sh
# $1 Java, $2 the class path, $3 the data directory, $4 the server's number, $5 its hosts, $6 its configuration; the
# files are written where the node sees them.
mkdir -p "$3/store" && cd "$3" && printf %s "$4" > store/myid && printf %s "$5" > hosts && printf %s "$6" > zoo.cfg || exit 1
exec "$1" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts \
  -Dorg.slf4j.simpleLogger.showDateTime=true '-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss.SSS' \
  -cp "$2" org.apache.zookeeper.server.quorum.QuorumPeerMain ./zoo.cfg
