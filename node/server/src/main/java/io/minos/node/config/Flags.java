package io.minos.node.config;

import io.minos.node.config.Flag.Use;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** etcd 3.4's flags, all of them (etcdmain/config.go, help.go), and what becomes of each here. */
final class Flags {
    private static final String MEMBER = "Member";
    private static final String CLUSTERING = "Clustering";
    private static final String PROXY = "Proxy";
    private static final String SECURITY = "Security";
    private static final String AUTH = "Auth";
    private static final String MONITORING = "Monitoring and logging";
    private static final String NOT_SHOWN = "";
    private static final Flags ALL = new Flags();

    private final Map<String, Flag> byName = new LinkedHashMap<>();

    static Collection<Flag> all() {
        return ALL.byName.values();
    }

    static Optional<Flag> named(String name) {
        return Optional.ofNullable(ALL.byName.get(name));
    }

    private Flags() {
        member();
        clustering();
        proxy();
        tlsAndCors();
        auth();
        monitoring();
        withoutMeaningHere();
        notSupportedYet();
    }

    // Long because: it is a table.
    private void member() {
        used("name", Kind.TEXT, "default", MEMBER, "Human-readable name for this member.");
        used("data-dir", Kind.TEXT, "", MEMBER, "Path to the data directory (default '${name}.etcd').");
        used("wal-dir", Kind.TEXT, "", MEMBER, "Path to the dedicated wal directory.");
        used(
                "snapshot-count",
                Kind.UINT64,
                "100000",
                MEMBER,
                "Number of committed transactions to trigger a snapshot to disk.");
        used("heartbeat-interval", Kind.UINT32, "100", MEMBER, "Time (in milliseconds) of a heartbeat interval.");
        used("election-timeout", Kind.UINT32, "1000", MEMBER, "Time (in milliseconds) for an election to timeout.");
        used(
                "listen-peer-urls",
                Kind.URLS,
                "http://localhost:2380",
                MEMBER,
                "List of URLs to listen on for peer traffic.");
        used(
                "listen-client-urls",
                Kind.URLS,
                "http://localhost:2379",
                MEMBER,
                "List of URLs to listen on for client traffic.");
        used(
                "max-snapshots",
                Kind.UINT32,
                String.valueOf(NodeConfig.SNAPSHOTS_DEFAULT),
                MEMBER,
                "Maximum number of snapshot files to retain (0: unlimited).");
        used(
                "max-wals",
                Kind.UINT32,
                "1",
                MEMBER,
                "Maximum number of wal files to retain, unless recovery needs more (0: unlimited).");
        used(
                "quota-backend-bytes",
                Kind.INT64,
                "0",
                MEMBER,
                "Raise the NOSPACE alarm when the data exceeds this many bytes (0: 2 GiB, negative: no quota), or "
                        + "before it fills the heap.");
        used("max-txn-ops", Kind.UINT32, "128", MEMBER, "Maximum number of operations permitted in a transaction.");
        used(
                "max-request-bytes",
                Kind.UINT32,
                "1572864",
                MEMBER,
                "Maximum client request size in bytes the server will accept.");
        used(
                "max-concurrent-streams",
                Kind.UINT32,
                "10000",
                MEMBER,
                "Maximum concurrent streams that each client connection can open.");
        used(
                "grpc-keepalive-min-time",
                Kind.DURATION,
                "5s",
                MEMBER,
                "Minimum interval between client pings. A client that repeatedly pings more often is disconnected.");
        used(
                "grpc-keepalive-interval",
                Kind.DURATION,
                "2h",
                MEMBER,
                "Ping a client after its connection has been idle for this long.");
        used(
                "grpc-keepalive-timeout",
                Kind.DURATION,
                "20s",
                MEMBER,
                "Close the connection if the client does not respond to a ping within this time.");
        used(
                "experimental-snapshot-catchup-entries",
                Kind.UINT64,
                "5000",
                MEMBER,
                "Number of log entries to keep after a snapshot. A follower that is further behind receives the "
                        + "snapshot.");
        used(
                "experimental-watch-progress-notify-interval",
                Kind.DURATION,
                "10m",
                MEMBER,
                "Duration of periodic watch progress notifications.");
        used(
                "experimental-initial-corrupt-check",
                Kind.BOOL,
                "false",
                MEMBER,
                "Compare this member's data with its peers' before serving clients, and refuse to start if it "
                        + "differs.");
        used(
                "experimental-corrupt-check-time",
                Kind.DURATION,
                "0s",
                MEMBER,
                "Interval at which the leader compares all members' data; a mismatch raises the CORRUPT alarm (0s: "
                        + "disabled).");
        used(
                "config-file",
                Kind.TEXT,
                "",
                MEMBER,
                "Path to a YAML configuration file. If given, other flags and environment variables are ignored.");
    }

    private void clustering() {
        used(
                "initial-advertise-peer-urls",
                Kind.URLS,
                "http://localhost:2380",
                CLUSTERING,
                "List of this member's peer URLs to advertise to the rest of the cluster.");
        used(
                "initial-cluster",
                Kind.TEXT,
                "default=http://localhost:2380",
                CLUSTERING,
                "Initial cluster configuration for bootstrapping.");
        used(
                "initial-cluster-state",
                Kind.NEW_OR_EXISTING,
                "new",
                CLUSTERING,
                "Initial cluster state ('new' or 'existing').");
        used(
                "initial-cluster-token",
                Kind.TEXT,
                "etcd-cluster",
                CLUSTERING,
                "Initial cluster token for the etcd cluster during bootstrap.");
        used("discovery", Kind.TEXT, "", CLUSTERING, "Discovery URL used to bootstrap the cluster.");
        used(
                "discovery-fallback",
                Kind.FALLBACK,
                "proxy",
                CLUSTERING,
                "What to do if the discovered cluster is full ('proxy' or 'exit').");
        used("discovery-proxy", Kind.TEXT, "", CLUSTERING, "HTTP proxy to use for traffic to the discovery service.");
        used("discovery-srv", Kind.TEXT, "", CLUSTERING, "DNS domain whose SRV records list the members.");
        used("discovery-srv-name", Kind.TEXT, "", CLUSTERING, "Suffix of the service name in those SRV records.");
        used(
                "strict-reconfig-check",
                Kind.BOOL,
                "true",
                CLUSTERING,
                "Reject reconfiguration requests that would cause quorum loss.");
        used(
                "force-new-cluster",
                Kind.BOOL,
                "false",
                CLUSTERING,
                "Force a new one-member cluster from this member's data. Writes that only other members have are "
                        + "lost.");
        used(
                "advertise-client-urls",
                Kind.URLS,
                "http://localhost:2379",
                CLUSTERING,
                "List of this member's client URLs to advertise to the public.");
        used(
                "pre-vote",
                Kind.BOOL,
                "true",
                CLUSTERING,
                "Enable Raft's pre-vote phase (disabled by default in etcd 3.4).");
        used("enable-v2", Kind.BOOL, "false", CLUSTERING, "Accept etcd V2 client requests.");
        used(
                "auto-compaction-retention",
                Kind.TEXT,
                "0",
                CLUSTERING,
                "Auto compaction retention length. 0 means disable auto compaction.");
        used(
                "auto-compaction-mode",
                Kind.TEXT,
                "periodic",
                CLUSTERING,
                "How to interpret the retention: 'periodic' (a duration; a bare number means hours) or 'revision' (a "
                        + "count).");
    }

    private void proxy() {
        used(
                "proxy",
                Kind.PROXY_MODE,
                "off",
                PROXY,
                "Forward HTTP requests to a cluster instead of being a member ('off', 'readonly' or 'on').");
        used("proxy-failure-wait", Kind.UINT32, "5000", PROXY, "Time (in milliseconds) to avoid a failed endpoint.");
        used(
                "proxy-refresh-interval",
                Kind.UINT32,
                "30000",
                PROXY,
                "Time (in milliseconds) between refreshes of the endpoints.");
        used("proxy-dial-timeout", Kind.UINT32, "1000", PROXY, "Time (in milliseconds) to connect (0: no limit).");
        used(
                "proxy-write-timeout",
                Kind.UINT32,
                "5000",
                PROXY,
                "Time (in milliseconds) to send a request (0: no limit).");
        used(
                "proxy-read-timeout",
                Kind.UINT32,
                "0",
                PROXY,
                "Time (in milliseconds) that an endpoint may be silent, even during a watch (0: no limit).");
    }

    // Long because: it is a table.
    private void tlsAndCors() {
        security("cert-file", Kind.TEXT, "", Needs.CLIENT_TLS, "Path to the client server TLS cert file.");
        security("key-file", Kind.TEXT, "", Needs.CLIENT_TLS, "Path to the client server TLS key file.");
        security(
                "client-cert-file",
                Kind.TEXT,
                "",
                Needs.CLIENT_TLS,
                "Path to the TLS cert that a proxy presents to members, in place of --cert-file.");
        security("client-key-file", Kind.TEXT, "", Needs.CLIENT_TLS, "Path to the key of --client-cert-file.");
        security("client-cert-auth", Kind.BOOL, "false", Needs.CLIENT_LISTENER, "Enable client cert authentication.");
        security(
                "client-crl-file",
                Kind.TEXT,
                "",
                Needs.CLIENT_CERTIFICATES,
                "Path to the client certificate revocation list file.");
        security(
                "client-cert-allowed-hostname",
                Kind.TEXT,
                "",
                Needs.CLIENT_CERTIFICATES,
                "Allowed TLS hostname for client cert authentication.");
        security(
                "trusted-ca-file",
                Kind.TEXT,
                "",
                Needs.CLIENT_TLS,
                "Path to the client server TLS trusted CA cert file.");
        security(
                "ca-file",
                Kind.TEXT,
                "",
                Needs.CLIENT_TLS,
                "Deprecated; use --trusted-ca-file. If both are given, the CAs of both are trusted.");
        security("auto-tls", Kind.BOOL, "false", Needs.CLIENT_TLS, "Client TLS using generated certificates.");
        security("peer-cert-file", Kind.TEXT, "", Needs.PEER_TLS, "Path to the peer server TLS cert file.");
        security("peer-key-file", Kind.TEXT, "", Needs.PEER_TLS, "Path to the peer server TLS key file.");
        security(
                "peer-client-cert-file",
                Kind.TEXT,
                "",
                Needs.PEER_TLS,
                "Path to the TLS cert to present when dialing peers, in place of --peer-cert-file.");
        security("peer-client-key-file", Kind.TEXT, "", Needs.PEER_TLS, "Path to the key of --peer-client-cert-file.");
        security(
                "peer-client-cert-auth",
                Kind.BOOL,
                "false",
                Needs.PEER_LISTENER,
                "Enable peer client cert authentication.");
        security("peer-trusted-ca-file", Kind.TEXT, "", Needs.PEER_TLS, "Path to the peer server TLS trusted CA file.");
        security(
                "peer-ca-file",
                Kind.TEXT,
                "",
                Needs.PEER_TLS,
                "Deprecated; use --peer-trusted-ca-file. If both are given, the CAs of both are trusted.");
        security(
                "peer-cert-allowed-cn",
                Kind.TEXT,
                "",
                Needs.PEER_CERTIFICATES,
                "Required CN for client certs connecting to the peer endpoint.");
        security(
                "peer-cert-allowed-hostname",
                Kind.TEXT,
                "",
                Needs.PEER_CERTIFICATES,
                "Allowed TLS hostname for inter peer authentication.");
        security(
                "peer-auto-tls",
                Kind.BOOL,
                "false",
                Needs.PEER_TLS,
                "Peer TLS using self-generated certificates if --peer-key-file and --peer-cert-file are not provided.");
        security(
                "peer-crl-file",
                Kind.TEXT,
                "",
                Needs.PEER_CERTIFICATES,
                "Path to the peer certificate revocation list file.");
        security(
                "experimental-peer-skip-client-san-verification",
                Kind.BOOL,
                "false",
                Needs.NOTHING,
                "Skip verification of SAN field in client certificate for peer connections.");
        security(
                "cors",
                Kind.ORIGINS,
                "*",
                Needs.NOTHING,
                "Comma-separated list of origins that are allowed cross-origin requests (empty or '*': all).");
        security(
                "cipher-suites",
                Kind.TEXT,
                "",
                Needs.ANY_TLS,
                "Comma-separated list of supported TLS cipher suites between client/server and peers (empty: JVM "
                        + "defaults).");
        security(
                "tls-min-version",
                Kind.TEXT,
                "TLS1.2",
                Needs.ANY_TLS,
                "Minimum TLS version for clients and peers ('TLS1.2' or 'TLS1.3').");
        security(
                "tls-max-version",
                Kind.TEXT,
                "",
                Needs.NOTHING,
                "Maximum TLS version for clients and peers ('TLS1.2' or 'TLS1.3'; empty: no limit).");
    }

    private void auth() {
        used(
                "auth-token",
                Kind.TEXT,
                "simple",
                AUTH,
                "Token type: 'simple', or 'jwt,pub-key=<file>,priv-key=<file>,sign-method=<RS256…>,ttl=<duration>'.");
        used("bcrypt-cost", Kind.UINT32, "10", AUTH, "Cost of hashing passwords with bcrypt, between 4 and 31.");
        add(new Flag(
                "auth-token-ttl",
                Kind.UINT32,
                "300",
                new Use.Used(),
                AUTH,
                "Time (in seconds) after which an unused simple token expires.",
                Needs.SIMPLE_TOKENS));
    }

    private void monitoring() {
        used(
                "listen-metrics-urls",
                Kind.URLS,
                "",
                MONITORING,
                "List of URLs to listen on for the metrics and health endpoints.");
        used(
                "metrics",
                Kind.TEXT,
                "basic",
                MONITORING,
                "Set level of detail for exported metrics, specify 'extensive' to include request latency histograms.");
        used(
                "logger",
                Kind.TEXT,
                "capnslog",
                MONITORING,
                "Specify 'zap' for structured logging (one JSON object per line) or 'capnslog' for plain text.");
        used(
                "log-outputs",
                Kind.TEXT,
                "default",
                MONITORING,
                "'stderr' (the default) or 'stdout'. With --logger=zap, also file paths, a comma-separated list, or "
                        + "'systemd/journal'.");
        used(
                "log-output",
                Kind.TEXT,
                "default",
                MONITORING,
                "Deprecated; use --log-outputs. As in etcd 3.4, a single output only prints a warning; a list "
                        + "replaces --log-outputs.");
        used(
                "log-package-levels",
                Kind.TEXT,
                "",
                MONITORING,
                "Deprecated. Log level per etcd package, e.g. 'etcdserver=WARNING,rafthttp=DEBUG' ('*': all "
                        + "packages).");
        used(
                "log-level",
                Kind.TEXT,
                "info",
                MONITORING,
                "Configures log level. Only supports debug, info, warn, error, panic, or fatal.");
        used("debug", Kind.BOOL, "false", MONITORING, "Deprecated; the same as --log-level=debug.");
        used("enable-log-rotation", Kind.BOOL, "false", MONITORING, "Rotate the single file in --log-outputs.");
        used(
                "log-rotation-config-json",
                Kind.TEXT,
                "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false, \"compress\": false}",
                MONITORING,
                "Rotate at maxsize MiB, and keep maxbackups old files for maxage days (0: no limit).");
        used("version", Kind.BOOL, "false", MONITORING, "Print the version and exit.");
    }

    private void withoutMeaningHere() {
        ignored(Kind.INT64, "backend-batch-limit", "experimental-compaction-batch-limit");
        ignored(
                Kind.BOOL,
                "initial-election-tick-advance",
                "enable-pprof",
                "experimental-enable-lease-checkpoint",
                "experimental-enable-lease-checkpoint-persist");
        ignored(Kind.DURATION, "backend-batch-interval", "experimental-warning-apply-duration");
        ignored(Kind.TEXT, "experimental-backend-bbolt-freelist-type", "experimental-enable-v2v3");
        // no longer supported by etcd 3.4 itself
        ignored(
                Kind.BOOL,
                "cluster-active-size",
                "cluster-remove-delay",
                "cluster-sync-interval",
                "config",
                "force",
                "max-result-buffer",
                "max-retry-attempts",
                "peer-heartbeat-interval",
                "peer-election-timeout",
                "retry-interval",
                "snapshot",
                "v",
                "vv");
    }

    private void notSupportedYet() {
        only(Kind.BOOL, "false", "unsafe-no-fsync");
        add(new Flag("host-whitelist", Kind.TEXT, "*", new Use.OnlyAs(Set.of("*", "")), NOT_SHOWN, ""));
        add(new Flag("enable-grpc-gateway", Kind.BOOL, "true", new Use.OnlyAs(Set.of("true")), NOT_SHOWN, ""));
    }

    private void used(String name, Kind kind, String standard, String group, String help) {
        add(new Flag(name, kind, standard, new Use.Used(), group, help));
    }

    private void security(String name, Kind kind, String standard, Needs needs, String help) {
        add(new Flag(name, kind, standard, new Use.Used(), SECURITY, help, needs));
    }

    private void ignored(Kind kind, String... names) {
        for (String name : names) {
            add(new Flag(name, kind, "", new Use.Ignored(), NOT_SHOWN, ""));
        }
    }

    private void only(Kind kind, String value, String... names) {
        for (String name : names) {
            add(new Flag(name, kind, value, new Use.OnlyAs(Set.of(value)), NOT_SHOWN, ""));
        }
    }

    private void add(Flag flag) {
        byName.put(flag.name(), flag);
    }

    /** What {@code --help} prints. */
    static String help() {
        StringBuilder text = new StringBuilder("""
                Usage:

                  minos node [flags]
                    Start a node. The flags are etcd 3.4's, and are listed below with their defaults.
                    Each can also be set in the environment, such as ETCD_DATA_DIR for --data-dir.

                  minos node restore FILE [flags]
                    Create a new member's data directory from a snapshot (see restore --help).

                  minos node backup --data-dir DIR --backup-dir DIR
                    Copy a member's data into a data directory for a new cluster (see backup --help).

                  minos node wal dump DIR
                  minos node wal digest DIR
                    Print a write-ahead log, or a JSON digest of it for comparing members.

                  minos node snapshot status FILE [-w simple|json|table]
                    Print the status of a snapshot from this node or from etcd.

                  minos node --version
                  minos node -h | --help

                Examples:

                  minos node --data-dir /tmp/n1
                  minos node --name n1 --listen-client-urls http://127.0.0.1:12379 \\
                    --advertise-client-urls http://127.0.0.1:12379
                """);
        String group = "";
        for (Flag flag : all()) {
            if (!flag.group().isEmpty()) {
                text.append(flag.group().equals(group) ? "" : "\n" + flag.group() + ":\n");
                group = flag.group();
                text.append("  --")
                        .append(flag.name())
                        .append(" '")
                        .append(flag.standard())
                        .append("'\n    ")
                        .append(flag.help())
                        .append('\n');
            }
        }
        return text.append("\nOther etcd flags are ignored with a notice; docs/stores/reference.md gives the reasons.\n"
                        + "--host-whitelist, --unsafe-no-fsync and --enable-grpc-gateway accept only their defaults.\n"
                        + "A security setting that the node would not apply stops its start.\n")
                .toString();
    }
}
