package io.minos.node.config;

import io.minos.node.config.NodeConfig.AutoCompaction;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** From settings to a configuration, with etcd's checks in etcd's order and words (embed/config.go). */
final class ConfigReader {
    /** A member remembers the size of each. */
    private static final int CATCH_UP_ENTRIES_MAX = 1_000_000;

    private static final long ELECTION_MILLIS_MAX = 50_000;
    /** These are etcd's names for {@link TlsOptions#PROTOCOLS}. */
    private static final List<String> TLS_VERSIONS = List.of("TLS1.2", "TLS1.3");

    private static final int BCRYPT_COST_MIN = 4;
    private static final int BCRYPT_COST_MAX = 31;
    private static final int TOKEN_TTL_SECONDS = 300;
    /** Two hundred years: nanoseconds have no room for more. */
    private static final long RETENTION_HOURS_MAX = 200 * 365 * 24;

    private static final Set<String> LOG_LEVELS = Set.of("debug", "info", "warn", "error", "panic", "fatal");

    private final Settings settings;
    private final boolean fromFile;

    private ConfigReader(Settings settings, boolean fromFile) {
        this.settings = settings;
        this.fromFile = fromFile;
    }

    static Invocation read(List<String> arguments, Map<String, String> environment) {
        try {
            Settings given = new Settings();
            if (CommandLine.read(arguments, given)) {
                return new Invocation.Print(Flags.help());
            }
            if (given.isTrue("version")) {
                return new Invocation.Print(Version.text());
            }
            String file = given.isSet("config-file")
                    ? given.text("config-file")
                    : environment.getOrDefault("ETCD_CONFIG_FILE", "");
            if (file.isEmpty()) {
                Environment.read(environment, given);
                return new ConfigReader(given, false).run();
            }
            Settings fromFile = ConfigFile.read(file);
            SecuritySettings.checkBesideFile(fromFile, given, environment);
            return new ConfigReader(fromFile, true).run();
        } catch (ConfigException e) {
            String text = e.exitCode() == ConfigException.USAGE ? e.text() : "error verifying flags, " + e.text();
            return new Invocation.Refuse(text + ". See 'minos node --help'.", e.exitCode());
        }
    }

    private Invocation run() throws ConfigException {
        settings.checkSupported();
        checkUrls();
        Optional<DiscoveryOptions> discovery =
                settings.isAnySet("discovery") ? DiscoveryFlags.read(settings, fromFile) : Optional.empty();
        checkTimes();
        checkAdvertised();
        checkNames();
        NodeConfig config = config(discovery);
        SecuritySettings.checkEffective(settings);
        if (!settings.isSet("data-dir") || settings.text("data-dir").isEmpty()) {
            settings.notice("no data-dir provided, using default data-dir ./" + config.dataDir());
        }
        config.clientTls().ignoredAt(urls("listen-client-urls"), false).forEach(settings::notice);
        config.peerTls().ignoredAt(urls("listen-peer-urls"), true).forEach(settings::notice);
        return new Invocation.Run(config, settings.notices());
    }

    private NodeConfig config(Optional<DiscoveryOptions> discovery) throws ConfigException {
        Path dataDir = dataDir();
        String walDir = settings.text("wal-dir");
        long snapshotCount = number("snapshot-count");
        return new NodeConfig(
                settings.text("name"),
                dataDir,
                walDir.isEmpty() ? dataDir.resolve("member").resolve("wal") : Path.of(walDir),
                snapshotCount == 0
                        ? Long.parseLong(
                                Flags.named("snapshot-count").orElseThrow().standard())
                        : snapshotCount,
                Duration.ofMillis(number("heartbeat-interval")),
                Duration.ofMillis(number("election-timeout")),
                Urls.toUris(urls("listen-peer-urls")),
                Urls.toUris(urls("listen-client-urls")),
                Urls.toUris(urls("listen-metrics-urls")),
                Urls.toUris(urls("initial-advertise-peer-urls")),
                Urls.toUris(urls("advertise-client-urls")),
                initialCluster(discovery.isPresent()),
                settings.text(settings.text("discovery").isEmpty() ? "initial-cluster-token" : "discovery"),
                settings.text("initial-cluster-state").equals("new"),
                Long.parseLong(settings.text("quota-backend-bytes")),
                (int) Math.min(number("max-request-bytes"), Integer.MAX_VALUE / 4),
                (int) Math.min(number("max-txn-ops"), Integer.MAX_VALUE),
                autoCompaction(),
                watchProgressInterval(),
                auth(),
                corruptionChecks(),
                settings.text("metrics").equals("extensive"),
                LogFlags.read(settings),
                settings.isTrue("pre-vote"),
                settings.isTrue("strict-reconfig-check"),
                settings.isTrue("force-new-cluster"),
                settings.isTrue("enable-v2"),
                clientConnections(),
                tls("", "client-", "client-cert-", false),
                tls("peer-", "peer-", "peer-cert-", !settings.isTrue("experimental-peer-skip-client-san-verification")),
                catchUpEntries(),
                corsOrigins(),
                fileLimit("max-snapshots"),
                fileLimit("max-wals"),
                discovery,
                settings.isAnySet("proxy") ? Optional.of(proxy()) : Optional.empty());
    }

    /** etcd takes 0 for its default. */
    private int catchUpEntries() {
        long entries = number("experimental-snapshot-catchup-entries");
        return entries == 0 ? NodeConfig.CATCH_UP_ENTRIES : (int) Math.min(entries, CATCH_UP_ENTRIES_MAX);
    }

    /** etcd takes an interval or a timeout that is not positive for grpc-go's defaults, which are its own as well. */
    private ClientConnections clientConnections() {
        Duration interval =
                GoDuration.parse(settings.text("grpc-keepalive-interval")).orElseThrow();
        Duration timeout =
                GoDuration.parse(settings.text("grpc-keepalive-timeout")).orElseThrow();
        boolean given = interval.compareTo(Duration.ZERO) > 0 && timeout.compareTo(Duration.ZERO) > 0;
        ClientConnections standard = ClientConnections.DEFAULT;
        long streams = number("max-concurrent-streams");
        return new ClientConnections(
                given ? interval : standard.keepAliveInterval(),
                given ? timeout : standard.keepAliveTimeout(),
                GoDuration.parse(settings.text("grpc-keepalive-min-time")).orElseThrow(),
                settings.isSet("max-concurrent-streams") && streams > 0
                        ? (int) Math.min(streams, Integer.MAX_VALUE)
                        : standard.streamsMax());
    }

    /** etcd's prefixes are not the same throughout; a client's common name is not a flag. */
    private TlsOptions tls(String prefix, String ofCrl, String ofAllowed, boolean checkAddress) throws ConfigException {
        String clientCert = settings.text(prefix + "client-cert-file");
        String clientKey = settings.text(prefix + "client-key-file");
        refuseIf(
                clientCert.isEmpty() != clientKey.isEmpty(),
                "--" + prefix + "client-cert-file and --" + prefix
                        + "client-key-file must both be present or both absent");
        String suites = settings.text("cipher-suites");
        return new TlsOptions(
                settings.text(prefix + "cert-file"),
                settings.text(prefix + "key-file"),
                settings.text(prefix + "trusted-ca-file"),
                settings.text(ofCrl + "crl-file"),
                settings.isTrue(prefix + "client-cert-auth"),
                Flags.named(ofAllowed + "allowed-cn")
                        .map(cn -> settings.text(cn.name()))
                        .orElse(""),
                settings.text(ofAllowed + "allowed-hostname"),
                checkAddress,
                settings.isTrue(prefix + "auto-tls"),
                suites.isEmpty() ? List.of() : List.of(suites.split(",", -1)),
                clientCert,
                clientKey,
                settings.text(prefix + "ca-file"),
                protocols());
    }

    /** Returns the JVM's names of the allowed TLS versions (etcd 3.4.45, embed/config.go, Validate). */
    private List<String> protocols() throws ConfigException {
        int min = tlsVersion("tls-min-version", 0);
        int max = tlsVersion("tls-max-version", TLS_VERSIONS.size() - 1);
        refuseIf(
                min > max,
                "min version (" + TLS_VERSIONS.get(min) + ") is greater than max version (" + TLS_VERSIONS.get(max)
                        + ")");
        refuseIf(
                min > 0 && settings.isChanged("cipher-suites"),
                "cipher suites cannot be configured when only TLS1.3 is enabled");
        return TlsOptions.PROTOCOLS.subList(min, max + 1);
    }

    private int tlsVersion(String flag, int ifEmpty) throws ConfigException {
        String version = settings.text(flag);
        refuseIf(
                !version.isEmpty() && !TLS_VERSIONS.contains(version),
                "unexpected TLS version \"" + version + "\" (must be one of: TLS1.2, TLS1.3) for --" + flag);
        return version.isEmpty() ? ifEmpty : TLS_VERSIONS.indexOf(version);
    }

    // ---- checks, in the order in which etcd makes them

    private void checkUrls() throws ConfigException {
        for (String flag : List.of("listen-peer-urls", "listen-client-urls", "listen-metrics-urls")) {
            refuseIf(Urls.bindProblem(urls(flag)));
        }
        for (String flag : List.of("initial-advertise-peer-urls", "advertise-client-urls")) {
            List<String> urls = urls(flag);
            refuseIf(Urls.hostProblem(urls)
                    .map(why ->
                            "--" + flag + " \"" + String.join(",", urls) + "\" must be \"host:port\" (" + why + ")"));
        }
    }

    private void checkTimes() throws ConfigException {
        long heartbeat = number("heartbeat-interval");
        long election = number("election-timeout");
        refuseIf(heartbeat <= 0, "--heartbeat-interval must be >0 (set to " + heartbeat + "ms)");
        refuseIf(election <= 0, "--election-timeout must be >0 (set to " + election + "ms)");
        refuseIf(
                5 * heartbeat > election,
                "--election-timeout[" + election + "ms] should be at least as 5 times as --heartbeat-interval["
                        + heartbeat + "ms]");
        refuseIf(
                election > ELECTION_MILLIS_MAX,
                "--election-timeout[" + election + "ms] is too long, and should be set less than " + ELECTION_MILLIS_MAX
                        + "ms");
    }

    /** In a file the default stays, as in etcd. */
    private void checkAdvertised() throws ConfigException {
        boolean missing = !fromFile && settings.isSet("listen-client-urls") && !settings.isSet("advertise-client-urls");
        boolean mayBeProxy = !settings.text("proxy").equals("off")
                || !settings.text("discovery").isEmpty()
                        && settings.text("discovery-fallback").equals("proxy");
        refuseIf(
                missing && !mayBeProxy,
                "--advertise-client-urls is required when --listen-client-urls is set explicitly");
    }

    private void checkNames() throws ConfigException {
        String mode = settings.text("auto-compaction-mode");
        refuseIf(!Set.of("", "periodic", "revision").contains(mode), "unknown auto-compaction-mode \"" + mode + "\"");
        String level = settings.text("log-level");
        refuseIf(!LOG_LEVELS.contains(level), "unknown level \"" + level + "\" for --log-level");
    }

    // ---- values that take more than a look

    private List<String> corsOrigins() {
        List<String> origins = urls("cors");
        return origins.contains("*") ? List.of() : origins;
    }

    /** As in etcd, 0 means no limit. */
    private int fileLimit(String flag) {
        long files = number(flag);
        return files == 0 ? Integer.MAX_VALUE : (int) Math.min(files, Integer.MAX_VALUE);
    }

    private ProxyOptions proxy() {
        String mode = settings.text("proxy");
        return new ProxyOptions(
                !mode.equals("off"),
                mode.equals("readonly"),
                number("proxy-failure-wait"),
                number("proxy-refresh-interval"),
                number("proxy-dial-timeout"),
                number("proxy-write-timeout"),
                number("proxy-read-timeout"));
    }

    private Path dataDir() {
        String given = settings.text("data-dir");
        return Path.of(given.isEmpty() ? settings.text("name") + ".etcd" : given);
    }

    /** With a name but no cluster given, the cluster is this member alone. */
    private SortedMap<String, List<URI>> initialCluster(boolean discovers) throws ConfigException {
        String text = settings.text("initial-cluster");
        boolean ofNameOnly = !settings.text("name").equals("default")
                && text.equals(Flags.named("initial-cluster").orElseThrow().standard());
        SortedMap<String, List<URI>> cluster = new TreeMap<>();
        if (ofNameOnly || discovers) {
            cluster.put(settings.text("name"), Urls.toUris(urls("initial-advertise-peer-urls")));
            return cluster;
        }
        SortedMap<String, List<String>> texts = new TreeMap<>();
        for (String part : text.split(",")) {
            if (!part.isEmpty()) {
                int equals = part.indexOf('=');
                String name = equals < 0 ? part : part.substring(0, equals);
                texts.computeIfAbsent(name, n -> new ArrayList<>())
                        .add(equals < 0 ? "" : part.substring(equals + 1).strip());
            }
        }
        for (Map.Entry<String, List<String>> member : texts.entrySet()) {
            refuseIf(Urls.problem(member.getValue()).map(why -> "error setting up initial cluster: " + why));
            refuseIf(Urls.hostProblem(member.getValue()).map(why -> "error setting up initial cluster: " + why));
            cluster.put(member.getKey(), Urls.sorted(Urls.toUris(member.getValue())));
        }
        return cluster;
    }

    private Optional<AutoCompaction> autoCompaction() throws ConfigException {
        String retention = settings.text("auto-compaction-retention");
        boolean byRevision = settings.text("auto-compaction-mode").equals("revision");
        boolean plainNumber = retention.matches("[0-9]{1,18}");
        long number = plainNumber ? Long.parseLong(retention) : 0;
        Duration age = plainNumber
                ? Duration.ofHours(Math.min(number, RETENTION_HOURS_MAX))
                : GoDuration.parse(retention).orElse(Duration.ofSeconds(-1));
        refuseIf(
                age.isNegative(),
                "error parsing CompactionRetention: \"" + retention + "\" is neither a number nor a duration like 5m");
        if (age.isZero()) {
            return Optional.empty();
        }
        if (byRevision && !plainNumber) {
            number = age.toNanos(); // etcd's duration is a number of nanoseconds, and that many revisions
            settings.notice("--auto-compaction-retention=" + retention + " with --auto-compaction-mode=revision keeps "
                    + number + " revisions, as etcd does; a plain number is meant");
        }
        return Optional.of(byRevision ? new AutoCompaction.Revisions(number) : new AutoCompaction.Age(age));
    }

    /** As in etcd, a TTL of 0 means the default. */
    private AuthOptions auth() throws ConfigException {
        long cost = number("bcrypt-cost");
        if (cost < BCRYPT_COST_MIN || cost > BCRYPT_COST_MAX) {
            throw SecuritySettings.notApplied(
                    settings.source("bcrypt-cost"),
                    "bcrypt has no such cost",
                    "choose one from " + BCRYPT_COST_MIN + " to " + BCRYPT_COST_MAX);
        }
        long ttl = Math.min(number("auth-token-ttl"), Integer.MAX_VALUE);
        return new AuthOptions(
                (int) cost,
                Duration.ofSeconds(ttl == 0 ? TOKEN_TTL_SECONDS : ttl),
                AuthTokenFlag.parse(settings.text("auth-token")),
                settings.isTrue("client-cert-auth"));
    }

    private List<String> urls(String flag) {
        String text = settings.text(flag);
        return text.isEmpty() ? List.of() : Urls.split(text);
    }

    private Duration watchProgressInterval() throws ConfigException {
        Duration interval = GoDuration.parse(settings.text("experimental-watch-progress-notify-interval"))
                .orElseThrow();
        refuseIf(
                interval.isNegative() || interval.isZero(),
                "--experimental-watch-progress-notify-interval must be >0 (set to "
                        + settings.text("experimental-watch-progress-notify-interval") + ")");
        return interval;
    }

    private CorruptionChecks corruptionChecks() throws ConfigException {
        Duration interval = GoDuration.parse(settings.text("experimental-corrupt-check-time"))
                .orElseThrow();
        refuseIf(
                interval.isNegative(),
                "--experimental-corrupt-check-time must be >=0 (set to "
                        + settings.text("experimental-corrupt-check-time") + ")");
        return new CorruptionChecks(settings.isTrue("experimental-initial-corrupt-check"), interval);
    }

    /** Unsigned numbers beyond what a long holds are as good as its end. */
    private long number(String flag) {
        long number = Long.parseUnsignedLong(settings.text(flag));
        return number < 0 ? Long.MAX_VALUE : number;
    }

    private static void refuseIf(boolean wrong, String why) throws ConfigException {
        if (wrong) {
            throw new ConfigException(ConfigException.INVALID, why);
        }
    }

    private static void refuseIf(Optional<String> why) throws ConfigException {
        if (why.isPresent()) {
            throw new ConfigException(ConfigException.INVALID, why.get());
        }
    }
}
