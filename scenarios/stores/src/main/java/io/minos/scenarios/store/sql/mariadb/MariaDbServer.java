package io.minos.scenarios.store.sql.mariadb;

import io.minos.checker.check.Guarantees;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.sql.jdbc.ClientSettings;
import io.minos.scenarios.store.sql.jdbc.Dialect;
import io.minos.scenarios.store.sql.jdbc.SqlSession;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** A single MariaDB server. Every flag that is not for clients is one of its system variables. */
class MariaDbServer extends SqlStore implements ClusterShape {

    /** Only its hash leaves this process. All versions in an upgrade share it. */
    private static final String PASSWORD = UUID.randomUUID().toString();

    private static final Pattern VERSION = Pattern.compile("Ver (\\d+\\.\\d+\\.\\d+)\\S*-MariaDB");
    private static final String RESERVED = "bind_address|port|socket|user|datadir|tmpdir|pid_file|log_error"
            + "|gmcast.listen_addr|ist.recv_.*|pc.recovery"
            + "|wsrep_(on|provider.*|cluster_address|node_(name|address)|sst_(method|receive_address))";

    private final Path server;
    private final String version;
    private final Path systemTables;

    MariaDbServer(Path server) throws IOException {
        super(Dialect.builtIn("mariadb"), "jdbc:mariadb://localhost/");
        this.server = server;
        version = VERSION.matcher(Executables.output(server, "--version"))
                .results()
                .findFirst()
                .orElseThrow(() -> new IOException(server + " is not a MariaDB server; name the program mariadbd"))
                .group(1);
        systemTables = installed(
                "mariadb-server",
                "share/mariadb/mariadb_system_tables.sql",
                "share/mariadb_system_tables.sql",
                "share/mysql/mysql_system_tables.sql",
                "share/mariadb/mysql_system_tables.sql",
                "share/mysql_system_tables.sql");
    }

    /** Returns the first of these files that the server's installation has. */
    final Path installed(String debianPackage, String... files) throws IOException {
        Path base = server.resolveSibling("..").normalize();
        return Stream.of(files)
                .map(base::resolve)
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IOException(
                        base.resolve(files[0]) + " is missing; install it (apt install " + debianPackage + ")"));
    }

    @Override
    public boolean readsOwnCopies() {
        return true;
    }

    @Override
    public String name() {
        return "mariadb";
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public String version(SqlSession session) throws SQLException {
        return session.execute("SELECT SUBSTRING_INDEX(VERSION(), '-', 1)").get(0);
    }

    @Override
    public Instant wallClock(SqlSession session) throws SQLException {
        return Instant.ofEpochSecond(
                Long.parseLong(session.execute("SELECT UNIX_TIMESTAMP()").get(0)));
    }

    @Override
    public boolean canUpgradeTo(StoreProgram next) {
        return next.getClass() == getClass();
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        for (String name : ClientSettings.serverFlags(flags).keySet()) {
            if (name.matches(RESERVED)) {
                return Optional.of("Minos sets MariaDB's " + name + " itself; remove that flag");
            } else if (!name.matches("[a-z0-9_.]+")) {
                // The server accepts other spellings too, which the guarantees would overlook.
                return Optional.of("write MariaDB's variable " + name + " in small letters, with underscores");
            } else if (isAliasOfGuarantee(name)) {
                return Optional.of("write MariaDB's variable " + name + " by its full name, without a prefix");
            } else if (isSingleNode() && (name.contains(".") || name.startsWith("wsrep_"))) {
                return Optional.of(name + " is a setting of Galera; use the target mariadb:galera");
            }
        }
        return super.refusal(flags);
    }

    private static boolean isAliasOfGuarantee(String name) {
        String bare = name.replaceFirst("^((loose|skip|disable|enable|maximum|autoset)_)++", "");
        return MariaDbGuarantees.VARIABLES.stream().anyMatch(full -> full.startsWith(bare) && !full.equals(name));
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(server);
    }

    @Override
    public boolean isSingleNode() {
        return true;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return start(node, flags, "");
    }

    /** @param view replaces the view of the cluster that Galera has saved, unless it is empty */
    final List<String> start(NodePlace node, Map<String, String> flags, String view) {
        List<String> arguments =
                new ArrayList<>(words(server, node.data(), systemTables, passwordHash(), !isSingleNode(), view));
        ClientSettings.serverFlags(flags).forEach((name, value) -> arguments.add("--" + name + "=" + value));
        arguments.add("--bind-address=" + node.client().getHostString());
        arguments.add("--port=" + node.client().getPort());
        return Executables.startScript(MariaDbServer.class, "start-mariadb.sh", arguments);
    }

    /** Returns what {@code mysql_native_password} stores, with which no client can log in. */
    private static String passwordHash() {
        return "*" + DigestUtils.sha1Hex(DigestUtils.sha1(PASSWORD)).toUpperCase(Locale.ROOT);
    }

    @Override
    protected String url(Endpoint endpoint) {
        return "jdbc:mariadb://" + words(endpoint.address()).get(0) + "/minos";
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("user", "minos", "password", PASSWORD);
    }

    @Override
    protected Guarantees guarantees(Guarantees usual, Map<String, String> flags) {
        return documented(flags).ofServer(usual);
    }

    final MariaDbGuarantees documented(Map<String, String> flags) {
        return new MariaDbGuarantees(
                settings(flags).isolation(),
                name -> Stream.of(flags.getOrDefault(name, flagsWhenJudged().getOrDefault(name, ""))));
    }
}
