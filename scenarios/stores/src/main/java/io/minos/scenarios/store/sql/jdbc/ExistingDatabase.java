package io.minos.scenarios.store.sql.jdbc;

import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.RequestException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A database that somebody else runs. */
public class ExistingDatabase extends SqlStore {
    private static final int CONNECT_SECONDS_MAX = 20;
    private static final Duration REPLICATED_WITHIN = Duration.ofSeconds(10);
    private static final Pattern SECRET = Pattern.compile("(?i)(?:pass|pwd|secret|token)\\w*\\s*=\\{?([^&;}]+)");

    /** What the driver says about a node. */
    private record Description(String version, List<String> levels) {}

    /** Reads something from a node. */
    private interface Inquiry<T> {
        T of(SqlSession session) throws SQLException;
    }

    private final String name;
    private final AttachableStore.Request request;
    /** Why the nodes are not one database, once the setup has shown that. */
    private volatile Optional<String> unshared = Optional.empty();

    public ExistingDatabase(String name, Dialect dialect, AttachableStore.Request request) throws IOException {
        super(dialect, request.urls().values().iterator().next());
        this.name = name;
        this.request = request;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Optional<URL> profile() {
        return Optional.ofNullable(ExistingDatabase.class.getResource("profile.yaml"));
    }

    /** Minos changes no setting of these servers, whatever a profile imposes on those that it starts. */
    @Override
    public final Map<String, String> flagsWhenJudged() {
        return ClientSettings.defaults(dialect());
    }

    /** An operator may switch the roles, and a pooler may lead a connection to another server. */
    @Override
    final boolean mayBeDemoted() {
        return true;
    }

    protected final List<String> nodeNames() {
        return List.copyOf(request.urls().keySet());
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return List.of();
    }

    @Override
    protected String url(Endpoint endpoint) {
        String url = request.urls().get(endpoint.node());
        // A container has a known address, and its clients go through a proxy.
        return endpoint.cluster().stream()
                .filter(place ->
                        place.name().equals(endpoint.node()) && !place.client().isUnresolved())
                .findFirst()
                .map(place -> url.replace(
                        words(place.client()).get(0), words(endpoint.address()).get(0)))
                .orElse(url);
    }

    @Override
    protected Map<String, String> credentials() {
        var given = new HashMap<>(Map.of("user", request.user(), "password", request.password()));
        given.values().removeIf(String::isEmpty);
        return given;
    }

    /** A driver that cannot connect may quote the URL or the password. */
    @Override
    public SqlSession connect(Endpoint endpoint) throws RequestException {
        try {
            return super.connect(endpoint);
        } catch (RequestException | RuntimeException e) {
            CallError error = e instanceof RequestException failed
                    ? failed.error()
                    : new CallError("sql-error", true, e.toString());
            String text = Stream.concat(
                            SECRET.matcher(url(endpoint)).results().map(found -> found.group(1)),
                            Stream.of(request.password()))
                    .filter(secret -> !secret.isEmpty())
                    .reduce(error.detail().replace(url(endpoint), "URL"), (all, secret) -> all.replace(secret, "***"));
            throw new RequestException(new CallError(error.name(), true, text), true);
        }
    }

    /** Reads how a node is set up, before anything is written, and returns why a run would harm it. */
    protected Optional<String> inspect(SqlSession session) throws SQLException {
        return Optional.empty();
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        String level = settings(flags).isolation();
        boolean hasPrimary = false;
        for (String node : nodeNames()) {
            try {
                List<String> levels = ask(node, this::describe).levels();
                if (!levels.contains(level)) {
                    return Optional.of(name + " does not offer " + level + "; --set isolation to one of " + levels);
                }
                Optional<String> harm = ask(node, this::inspect);
                if (harm.isPresent()) {
                    return Optional.of(node + " " + harm.get());
                }
                hasPrimary |= !ask(node, SqlSession::isReplica);
            } catch (IOException e) {
                return Optional.of("cannot connect to " + name + (request.urls().size() > 1 ? " at " + node : "")
                        + "; check the URL, --user and MINOS_PASSWORD: " + e.getMessage());
            }
        }
        return hasPrimary
                ? super.refusal(flags)
                : Optional.of("each URL leads to a replica, and Minos writes only to"
                        + " a primary; add the primary's URL, or see \"Replicas\" in docs/reference/sql.md");
    }

    /** A node that does not get the tables would look like one that loses every write. */
    @Override
    public void setUp(SqlSession session) throws RequestException {
        if (unshared.isEmpty()) {
            super.setUp(session);
            long endNanos = System.nanoTime() + REPLICATED_WITHIN.toNanos();
            List<String> lacking = others(session);
            while (!lacking.isEmpty() && System.nanoTime() - endNanos < 0) {
                if (tablesAt(lacking.get(0)).containsAll(session.rows().tables())) {
                    lacking = lacking.subList(1, lacking.size());
                } else {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                }
            }
            unshared = lacking.stream()
                    .findFirst()
                    .map(node -> node + " did not get the tables from "
                            + session.endpoint().node() + " within " + REPLICATED_WITHIN.toSeconds()
                            + " s; leave out a node that replicates late, or replicates no new tables");
        }
        if (unshared.isPresent()) {
            throw failure(new SQLException(unshared.get()));
        }
    }

    /** Drops the tables if this node is a primary, and succeeds once no node has them. */
    @Override
    public void tearDown(SqlSession session) throws RequestException {
        try {
            if (!session.isReplica()) {
                schema().drop(session);
            }
            for (String node : nodeNames()) {
                if (!(node.equals(session.endpoint().node()) ? schema().present(session) : tablesAt(node)).isEmpty()) {
                    throw new SQLException(node + " still has tables; drop them only on a primary, since a replica"
                            + " drops them when it catches up");
                }
            }
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private List<String> others(SqlSession session) {
        return nodeNames().stream()
                .filter(node -> !node.equals(session.endpoint().node()))
                .toList();
    }

    private List<String> tablesAt(String node) throws RequestException {
        try {
            return ask(node, schema()::present);
        } catch (IOException e) {
            throw failure(new SQLException("cannot list the tables of " + node + ": " + e.getMessage(), e));
        }
    }

    @Override
    public String version() {
        return described().map(Description::version).orElse("");
    }

    @Override
    List<String> levels() {
        return described()
                .map(Description::levels)
                .filter(levels -> !levels.isEmpty())
                .orElse(super.levels());
    }

    @Override
    public Map<String, String> facts() {
        return Map.of("tables", String.join(", ", tables(request.flags())));
    }

    private Optional<Description> described() {
        try {
            return Optional.of(ask(nodeNames().get(0), this::describe));
        } catch (IOException e) {
            return Optional.empty(); // The refusal says why.
        }
    }

    private Description describe(SqlSession session) throws SQLException {
        DatabaseMetaData database = session.rows().connection().getMetaData();
        List<String> levels = new ArrayList<>();
        for (String level : super.levels()) {
            if (database.supportsTransactionIsolationLevel(1 << Dialect.LEVELS.indexOf(level))) {
                levels.add(level);
            }
        }
        return new Description(database.getDatabaseProductVersion().split("\\s", 2)[0], levels);
    }

    private <T> T ask(String node, Inquiry<T> inquiry) throws IOException {
        var query = new FutureTask<>(() -> {
            try (SqlSession session = connect(
                    new Endpoint(node, InetSocketAddress.createUnresolved(node, 0), request.flags(), List.of()))) {
                return inquiry.of(session);
            }
        });
        var thread = new Thread(query, "sql-inquiry");
        thread.setDaemon(true);
        thread.start();
        try {
            return query.get(CONNECT_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + CONNECT_SECONDS_MAX + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
