package io.minos.scenarios.store.kine;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.sql.postgres.PostgresServer;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One kine with its SQLite database, or several in front of one PostgreSQL server.
 *
 * @param postgres empty for SQLite
 */
record KineProgram(Path executable, ApiSupport support, Optional<PostgresServer> postgres) implements StoreProgram {
    /** A flag of Minos's own. If it is false, clients write by {@link ConditionalWrites}. */
    static final String PLAIN_PUTS = "client.plain-puts";
    /** A flag of Minos's own for SQLite's pragma, which kine takes only as a part of its endpoint. */
    private static final String SYNCHRONOUS = "sqlite.synchronous";
    /** kine's default endpoint (drivers/sqlite/sqlite.go), without the value of that pragma. */
    private static final String SQLITE =
            "sqlite://./db/state.db?_journal_mode=WAL&_busy_timeout=30000&_txlock=immediate"
                    + "&_stmt_cache_size=20&cache=shared&_synchronous=";

    private static final Pattern VERSION = Pattern.compile("version v?(\\S+)");
    /** kine opens {@code ./db/state.db} with its own settings for SQLite only if no endpoint is named. */
    private static final String IN_DIRECTORY = "mkdir -p \"$1/db\" && cd \"$1\" && shift && exec \"$@\"";

    KineProgram(Path executable, ApiSupport support) {
        this(executable, support, Optional.empty());
    }

    @Override
    public String name() {
        return "kine";
    }

    @Override
    public String version() {
        Matcher version = VERSION.matcher(Exec.answer(List.of(executable.toString()), "--version"));
        return version.find() ? version.group(1) : "";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(executable);
    }

    /** A kine lists only itself as a member, so the lists of several cannot be compared. */
    @Override
    public boolean answers(String f) {
        return support.supports(f) && !(postgres.isPresent() && f.equals(F.MEMBER_LIST));
    }

    @Override
    public boolean isSingleNode() {
        return postgres.isEmpty();
    }

    @Override
    public int backends(int nodes) {
        return postgres.isPresent() ? 1 : 0;
    }

    /** Of several kines that create the tables at the same time, all but one may exit. */
    @Override
    public boolean startsFirstNodeAlone() {
        return postgres.isPresent();
    }

    @Override
    public boolean peersUseClientPort() {
        return postgres.isPresent();
    }

    /** The password stays out of the command line. */
    @Override
    public Map<String, String> environment(NodePlace node) {
        return postgres.isEmpty()
                ? Map.of()
                : Backends.includes(node.name())
                        ? PostgresServer.ENVIRONMENT
                        : Map.of(
                                "KINE_ENDPOINT",
                                endpoint(Backends.seenFrom(node).get(0)));
    }

    private static String endpoint(InetSocketAddress server) {
        return "postgres://" + PostgresServer.USER + ":" + PostgresServer.PASSWORD + "@"
                + server.getAddress().getHostAddress() + ":" + server.getPort() + "/postgres?sslmode=disable";
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        if (!flags.getOrDefault(PLAIN_PUTS, "true").matches("true|false")) {
            return Optional.of(PLAIN_PUTS + " must be true or false");
        }
        if (postgres.isEmpty() && !Backends.flags(flags).isEmpty()) {
            return Optional.of("flags that begin with backend. are for PostgreSQL; remove them, or use kine:postgres");
        }
        return Optional.ofNullable(flags.get(SYNCHRONOUS))
                .filter(value -> postgres.isPresent() || !value.matches("(?i)off|normal|full|extra"))
                .map(value -> SYNCHRONOUS + " is for kine on SQLite, and must be off, normal, full or extra");
    }

    @Override
    public Optional<URL> profile() {
        return postgres.isPresent()
                ? Optional.ofNullable(KineProgram.class.getResource("postgres/profile.yaml"))
                : StoreProgram.super.profile();
    }

    @Override
    public Guarantees documentedPromises(Map<String, String> flags) {
        boolean syncs = postgres.isEmpty()
                || Stream.of("fsync", "synchronous_commit")
                        .noneMatch(name -> PostgresServer.isOff(Backends.flags(flags), name));
        return syncs
                ? StoreProgram.super.documentedPromises(flags)
                : Guarantees.UNSTATED.without("power-cut").without("kill");
    }

    /** By default kine listens on all addresses, for clients and for metrics. */
    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        if (postgres.isPresent() && Backends.includes(node.name())) {
            return postgres.get().command(node, Backends.flags(flags), true, List.of());
        }
        Map<String, String> all = new TreeMap<>(Map.of("metrics-bind-address", "0"));
        all.putAll(Backends.otherFlags(flags));
        all.remove(PLAIN_PUTS);
        Optional.ofNullable(all.remove(SYNCHRONOUS))
                .ifPresent(value -> all.put("endpoint", SQLITE + value.toUpperCase(Locale.ROOT)));
        all.put(
                "listen-address",
                node.client().getAddress().getHostAddress() + ":"
                        + node.client().getPort());
        List<String> words = new ArrayList<>(List.of(
                "sh",
                "-c",
                IoTracer.START_SCRIPT + IN_DIRECTORY,
                "kine",
                node.data().toString(),
                executable.toAbsolutePath().toString()));
        all.forEach((flag, value) -> words.add("--" + flag + "=" + value));
        return words;
    }

    /** Each of these is a flag to kine, and could point it at somebody's database. */
    @Override
    public Set<String> withheld(Set<String> variables) {
        return Stream.concat(
                        variables.stream().filter(name -> name.startsWith("KINE_")),
                        PostgresServer.withheld(variables).stream())
                .collect(Collectors.toSet());
    }

    /** The database server counts as the leader. */
    @Override
    public boolean tellsLeader() {
        return postgres.isPresent();
    }

    @Override
    public Set<Capability> capabilities() {
        return postgres.isPresent() ? Set.of(Capability.LEADER) : new KineKind().capabilitiesOnceInstalled();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new KineNodes(places, postgres);
    }
}
