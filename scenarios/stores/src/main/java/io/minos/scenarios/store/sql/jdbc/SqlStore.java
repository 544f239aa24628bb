package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.check.Guarantees;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.RequestException;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.SimpleStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.stream.Stream;

/** A database that clients reach by JDBC. A subclass says where its nodes are and, if Minos starts them, how. */
public abstract class SqlStore extends SimpleStore<SqlSession> {
    private final Dialect dialect;
    private final Driver driver;
    private final SqlSchema schema =
            new SqlSchema("minos_" + UUID.randomUUID().toString().substring(24) + "_");
    private final AtomicLong sessions = new AtomicLong();

    /** @param url any URL of this database, by which its driver is found */
    protected SqlStore(Dialect dialect, String url) throws IOException {
        this.dialect = dialect;
        driver = driver(url)
                .orElseThrow(() -> new IOException(
                        "no JDBC driver accepts this URL; correct it, or name the driver's jar with --classpath"));
    }

    /** The start scripts copy an empty node's data from another node. */
    @Override
    public boolean letsEmptyNodesJoin() {
        return true;
    }

    protected static Optional<Driver> driver(String url) throws IOException {
        try {
            return accepting(url);
        } catch (SQLException | ServiceConfigurationError | LinkageError e) {
            throw new IOException("a JDBC driver cannot be loaded; correct --classpath: " + e.getMessage(), e);
        }
    }

    /** {@link java.sql.DriverManager} would not see the drivers on {@code --classpath}. */
    private static Optional<Driver> accepting(String url) throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            try {
                // A driver may log a URL that it cannot parse to the console, with its password.
                Optional.ofNullable(driver.getParentLogger()).ifPresent(log -> log.setLevel(Level.OFF));
            } catch (SQLFeatureNotSupportedException ignored) {
                // This driver does not log there.
            }
            if (driver.acceptsURL(url)) {
                return Optional.of(driver);
            }
        }
        return Optional.empty();
    }

    protected abstract String url(Endpoint endpoint);

    /** Returns the properties {@code user} and {@code password}, as far as the URL does not have them. */
    protected abstract Map<String, String> credentials();

    /** Returns the guarantees of nodes with these flags, given those of the profile and the dialect. */
    protected Guarantees guarantees(Guarantees usual, Map<String, String> flags) {
        return usual;
    }

    /** Asks a node for its role, without ending the session's transaction. */
    protected boolean isReplica(SqlSession session) throws SQLException {
        return !dialect.isReplica().isEmpty() && session.isTrue(dialect.isReplica());
    }

    /** A primary that Minos has started becomes a replica only by a restart, which ends its connections. */
    boolean mayBeDemoted() {
        return false;
    }

    protected final Dialect dialect() {
        return dialect;
    }

    final SqlSchema schema() {
        return schema;
    }

    /** @throws IllegalArgumentException if {@link #refusal} refuses the flags */
    protected final ClientSettings settings(Map<String, String> flags) {
        return ClientSettings.of(flags, dialect);
    }

    final List<String> tables(Map<String, String> flags) {
        return schema.tables(settings(flags));
    }

    @Override
    public final SqlSession connect(InetSocketAddress address) throws RequestException {
        return connect(new Endpoint("", address, Map.of(), List.of()));
    }

    @Override
    public SqlSession connect(Endpoint endpoint) throws RequestException {
        var properties = new Properties();
        dialect.properties().forEach(properties::setProperty);
        credentials().forEach(properties::setProperty);
        try {
            Connection connection = driver.connect(url(endpoint), properties);
            if (connection == null) {
                throw new SQLException("the driver does not accept the URL");
            }
            return initialized(new SqlSession(
                    new SqlRows(
                            connection,
                            dialect,
                            settings(endpoint.flags()),
                            tables(endpoint.flags()),
                            new SplittableRandom(sessions.incrementAndGet())),
                    endpoint,
                    this::isReplica,
                    mayBeDemoted()));
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private SqlSession initialized(SqlSession session) throws SQLException {
        try {
            for (String statement : dialect.session()) {
                session.execute(statement);
            }
            return session;
        } catch (SQLException e) {
            session.close();
            throw e;
        }
    }

    final RequestException failure(SQLException cause) {
        CallError error = dialect.classify(cause);
        String next = cause.getNextException() == null
                ? ""
                : " " + dialect.classify(cause.getNextException()).detail();
        return new RequestException(new CallError(error.name(), true, error.detail() + next), true);
    }

    @Override
    public void setUp(SqlSession session) throws RequestException {
        try {
            if (session.isReplica()) {
                throw new SQLException("the node is a replica");
            }
            schema.create(session);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    @Override
    public Answer perform(SqlSession session, Operation operation) throws Exception {
        return session.perform(operation);
    }

    /** Returns whether every database supports the operation with this name. */
    public static boolean supports(String f) {
        return SqlRequests.TRANSACTIONS.contains(f) || SqlRequests.OTHERS.contains(f);
    }

    @Override
    public boolean answers(String f) {
        return supports(f);
    }

    @Override
    public boolean isLeader(SqlSession session) throws SQLException {
        return !session.isReplica();
    }

    @Override
    public boolean tellsLeader() {
        return !dialect.isReplica().isEmpty();
    }

    @Override
    public boolean leaderOnly() {
        return tellsLeader();
    }

    @Override
    public Map<String, String> flagsWhenJudged() {
        Map<String, String> flags = ClientSettings.defaults(dialect);
        flags.putAll(super.flagsWhenJudged());
        return flags;
    }

    /** Of the clients' settings, only the isolation level replaces a default of the database. */
    @Override
    public Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        Map<String, String> all = super.imposedSettings(node, flags);
        Map<String, String> imposed = ClientSettings.serverFlags(all);
        imposed.computeIfAbsent("isolation", all::get);
        return imposed;
    }

    @Override
    public List<SettingRange> settingRanges() {
        return Stream.concat(ClientSettings.ranges(dialect, levels()).stream(), super.settingRanges().stream())
                .toList();
    }

    List<String> levels() {
        return dialect.offered();
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        try {
            return settings(flags).replicaReads() && !tellsLeader()
                    ? Optional.of("replica-reads needs a primary with replicas, and a dialect with isReplica")
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public final Guarantees documentedPromises(Map<String, String> flags) {
        ClientSettings settings = settings(flags);
        Guarantees profile = documentedPromises();
        var replicas = new Guarantees.Replicas(
                Guarantees.Reads.EVENTUAL,
                ConsistencyModel.named(dialect.replicaLevels()
                        .getOrDefault(dialect.atReplica(settings.isolation()), "read-uncommitted")));
        return judgedBy(
                guarantees(
                        profile.at(
                                        profile.reads(),
                                        ConsistencyModel.named(dialect.levels().get(settings.isolation())))
                                .withReplicas(Optional.of(replicas).filter(any -> settings.replicaReads())),
                        flags),
                flags);
    }

    @Override
    public final Guarantees judgedBy(Guarantees stated, Map<String, String> flags) {
        return settings(flags)
                .expected()
                .map(model -> stated.at(stated.reads(), model)
                        .withReplicas(stated.replicas().map(own -> new Guarantees.Replicas(own.reads(), model))))
                .orElse(stated);
    }
}
