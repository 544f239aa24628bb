package io.minos.scenarios.store.sql.mariadb;

import io.minos.checker.check.Guarantees;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.sql.jdbc.Dialect;
import io.minos.scenarios.store.sql.jdbc.ExistingDatabase;
import io.minos.scenarios.store.sql.jdbc.SqlSession;
import java.io.IOException;
import java.net.URL;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A MariaDB, Galera or MySQL that somebody else runs. Its guarantees are those of the dialect until {@link #refusal}
 * has read the servers' variables.
 */
public final class ExistingMariaDb extends ExistingDatabase {
    private static final String VARIABLES = "SHOW VARIABLES WHERE Variable_name IN ('version', 'wsrep_on',"
            + " 'wsrep_provider', 'wsrep_osu_method', '" + String.join("', '", MariaDbGuarantees.VARIABLES) + "')";

    /** The variables of each node, as Minos's sessions have them. */
    private final Map<String, Map<String, String>> variables = new ConcurrentHashMap<>();

    private final Map<String, ReplicationRole> roles = new ConcurrentHashMap<>();

    public ExistingMariaDb(String name, Dialect dialect, AttachableStore.Request request) throws IOException {
        super(name, dialect, withDriver(request));
    }

    /** MariaDB's driver speaks to MySQL too, but leaves its URLs to a driver on {@code --classpath}. */
    private static AttachableStore.Request withDriver(AttachableStore.Request request) throws IOException {
        Map<String, String> urls = new LinkedHashMap<>(request.urls());
        for (Map.Entry<String, String> url : urls.entrySet()) {
            if (driver(url.getValue()).isEmpty()) {
                url.setValue(url.getValue().replaceFirst("^jdbc:mysql:", "jdbc:mariadb:"));
            }
        }
        return new AttachableStore.Request(urls, request.user(), request.password(), request.flags());
    }

    @Override
    protected Optional<String> inspect(SqlSession session) throws SQLException {
        Map<String, String> own = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        session.query(VARIABLES).forEach(row -> own.put(row.get(0), row.get(1)));
        variables.put(session.endpoint().node(), own);
        if (dialect().isReplica().isEmpty()) {
            roles.put(
                    session.endpoint().node(),
                    new ReplicationRole(session, own.getOrDefault("version", "").contains("MariaDB")));
        }
        return runsGalera(own) && "RSU".equals(own.get("wsrep_osu_method"))
                ? Optional.of("has wsrep_OSU_method=RSU, so the other nodes would get rows for tables that they lack;"
                        + " add sessionVariables=wsrep_OSU_method=TOI to its URL")
                : Optional.empty();
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        return super.refusal(flags).or(this::uncertainRoles);
    }

    private Optional<String> uncertainRoles() {
        List<String> uncertain = nodeNames().stream()
                .filter(node -> roles.containsKey(node) && roles.get(node).isUncertain())
                .toList();
        return uncertain.size() < 2 || uncertain.stream().map(variables::get).allMatch(ExistingMariaDb::runsGalera)
                ? Optional.empty()
                : Optional.of(String.join(" and ", uncertain) + " are writable, and this user cannot see which is the"
                        + " primary; grant it SLAVE MONITOR (on MySQL, REPLICATION CLIENT), or leave out the replicas");
    }

    @Override
    protected boolean isReplica(SqlSession session) throws SQLException {
        if (!dialect().isReplica().isEmpty()) {
            return super.isReplica(session);
        }
        return Objects.requireNonNull(roles.get(session.endpoint().node()), "the node was not inspected")
                .isReplica(session);
    }

    private static boolean runsGalera(Map<String, String> node) {
        return "ON".equals(node.get("wsrep_on"))
                && !node.getOrDefault("wsrep_provider", "").matches("|none");
    }

    private List<Map<String, String>> galeraNodes() {
        return variables.values().stream().filter(ExistingMariaDb::runsGalera).toList();
    }

    @Override
    public boolean tellsLeader() {
        return galeraNodes().isEmpty() || super.tellsLeader();
    }

    /** Galera may have asynchronous replicas too, whose clients must turn to another node. */
    @Override
    public boolean leaderOnly() {
        return true;
    }

    @Override
    public Optional<URL> profile() {
        return galeraNodes().isEmpty()
                ? super.profile()
                : Optional.ofNullable(ExistingMariaDb.class.getResource("galera.yaml"));
    }

    @Override
    protected Guarantees guarantees(Guarantees usual, Map<String, String> flags) {
        if (variables.isEmpty()) {
            return usual;
        }
        Guarantees derived = galeraNodes().isEmpty()
                ? documented(variables.values(), flags).ofServer(usual)
                : documented(galeraNodes(), flags).ofGalera(usual);
        boolean userStatesLevels =
                !dialect().levels().equals(Dialect.builtIn("mariadb").levels());
        return userStatesLevels ? derived.at(derived.reads(), usual.isolation()) : derived;
    }

    private MariaDbGuarantees documented(Collection<Map<String, String>> nodes, Map<String, String> flags) {
        return new MariaDbGuarantees(
                settings(flags).isolation(), name -> nodes.stream().map(node -> node.getOrDefault(name, "")));
    }
}
