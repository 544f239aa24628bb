package io.minos.scenarios.store.sql.postgres;

import io.minos.checker.check.Guarantees;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.sql.jdbc.AsynchronousCommits;
import io.minos.scenarios.store.sql.jdbc.ClientSettings;
import io.minos.scenarios.store.sql.jdbc.Dialect;
import io.minos.scenarios.store.sql.jdbc.SqlSession;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A PostgreSQL primary, at first {@code n1}, whose standbys follow it by streaming replication. */
final class PostgresStore extends SqlStore implements ClusterShape {
    /** A flag of Minos's own, because each node needs another {@code synchronous_standby_names}. */
    private static final String REPLICATION = "replication";

    private static final String SYNCHRONOUS = "synchronous";
    private static final Set<String> RESERVED = Set.of(
            "listen_addresses",
            "port",
            "unix_socket_directories",
            "cluster_name",
            "primary_conninfo",
            "synchronous_standby_names",
            "data_directory",
            "config_file",
            "hba_file");
    /** A standby may first have to notice a dead connection, and to try a host that does not respond. */
    private static final Duration STANDBYS_SETTLE = Duration.ofSeconds(8);

    private final PostgresServer server;
    private final String version;

    PostgresStore(PostgresServer server, String version) throws IOException {
        super(Dialect.builtIn("postgresql"), "jdbc:postgresql:postgres");
        this.server = server;
        this.version = version;
    }

    @Override
    public boolean readsOwnCopies() {
        return true;
    }

    @Override
    public String name() {
        return PostgresServer.NAME;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public String version(SqlSession session) throws SQLException {
        return session.execute("SELECT split_part(current_setting('server_version'), ' ', 1)")
                .get(0);
    }

    @Override
    public boolean canUpgradeTo(StoreProgram next) {
        return next instanceof PostgresStore && next.version().startsWith(version.replaceFirst("\\D.*", ""));
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(server.programs().resolve(name()));
    }

    @Override
    public int peerPorts() {
        return 0;
    }

    @Override
    public boolean peersUseClientPort() {
        return true;
    }

    /** Each connection comes from a new process, which Minos would otherwise have to search for. */
    @Override
    public boolean addressesByDialer() {
        return true;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        Map<String, InetSocketAddress> others = node.peers();
        others.remove(node.name());
        Map<String, String> settings = ClientSettings.serverFlags(flags);
        if (SYNCHRONOUS.equals(settings.remove(REPLICATION)) && !others.isEmpty()) {
            // With * in place of the names, pg_basebackup would count as a standby.
            settings.put("synchronous_standby_names", "ANY 1 (" + String.join(",", others.keySet()) + ")");
        }
        return server.command(node, settings, node.name().equals("n1"), List.copyOf(others.values()));
    }

    @Override
    public Map<String, String> environment(NodePlace node) {
        return PostgresServer.ENVIRONMENT;
    }

    @Override
    public Set<String> withheld(Set<String> variables) {
        return PostgresServer.withheld(variables);
    }

    @Override
    protected String url(Endpoint endpoint) {
        return "jdbc:postgresql://" + words(endpoint.address()).get(0)
                + "/postgres?sslmode=disable&gssEncMode=disable&assumeMinServerVersion=14&loginTimeout=5";
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("user", PostgresServer.USER, "password", PostgresServer.PASSWORD);
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        for (String name : ClientSettings.serverFlags(flags).keySet()) {
            if (RESERVED.contains(name)) {
                return Optional.of("Minos sets PostgreSQL's " + name + " itself; remove that flag");
            } else if (!name.matches("[a-z0-9_.]+")) {
                // The server accepts other spellings too, which the guarantees would overlook.
                return Optional.of("write PostgreSQL's setting " + name + " in small letters, with underscores");
            }
        }
        return flags.getOrDefault(REPLICATION, SYNCHRONOUS).matches("a?synchronous")
                ? super.refusal(flags)
                : Optional.of("replication must be synchronous or asynchronous");
    }

    /** The sources are "Non-Durable Settings" and the table "synchronous_commit Modes" in PostgreSQL's manual. */
    @Override
    protected Guarantees guarantees(Guarantees usual, Map<String, String> flags) {
        String commit = flags.getOrDefault("synchronous_commit", "").toLowerCase(Locale.ROOT);
        var given = new Guarantees(
                usual.reads(),
                usual.isolation(),
                true,
                usual.faults(),
                usual.replicas().isPresent() ? STANDBYS_SETTLE : usual.settle(),
                true,
                usual.detects(),
                usual.replicas());
        if (PostgresServer.isOff(flags, "synchronous_commit")) {
            given = AsynchronousCommits.weaken(given);
        }
        if (PostgresServer.isOff(flags, "fsync") || PostgresServer.isOff(flags, "full_page_writes")) {
            given = given.without("power-cut");
        }
        boolean standbyHasSynced = flags.getOrDefault(REPLICATION, SYNCHRONOUS).equals(SYNCHRONOUS)
                && !commit.matches("local|remote_write");
        return standbyHasSynced ? given : given.without("failover");
    }

    @Override
    public Set<Capability> capabilities() {
        return new PostgresKind().capabilitiesOnceInstalled();
    }

    @Override
    public Instant wallClock(SqlSession session) throws SQLException {
        return Instant.ofEpochSecond(
                Long.parseLong(session.execute("SELECT floor(extract(epoch FROM clock_timestamp()))")
                        .get(0)));
    }

    @Override
    public Set<OperatorAction> operatorActions() {
        return new PostgresKind().operatorActionsOnceInstalled();
    }

    @Override
    public void operate(SqlSession session, OperatorAction action, NodePlace node) throws Exception {
        new PostgresOperator(this, session.endpoint()).perform(action);
    }

    @Override
    public Optional<String> evidence(SqlSession session, OperatorAction action, Path data) throws Exception {
        return Optional.of(new PostgresOperator(this, session.endpoint()).evidence(action));
    }
}
