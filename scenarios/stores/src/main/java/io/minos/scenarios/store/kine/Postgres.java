package io.minos.scenarios.store.kine;

import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.scenarios.process.Question;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.NodePlace;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The PostgreSQL server behind several kines.
 *
 * @param programs the directory with {@code initdb}, {@code postgres} and {@code pg_isready}
 */
record Postgres(Path programs) {
    static final String NAME = "postgres";
    static final Optional<URL> PROFILE = Optional.ofNullable(Postgres.class.getResource("postgres/profile.yaml"));

    private static final Path OF_DEBIAN = Path.of("/usr/lib/postgresql");
    private static final String USER = "minos";
    /** Other users of the machine can reach the port, and a superuser of the database can run programs. */
    private static final String PASSWORD = UUID.randomUUID().toString();
    private static final String START = ShellScripts.read(Postgres.class, "start-postgres.sh");

    /** @param given the directory of its programs; empty for those on the PATH, or else Debian's newest */
    static Postgres find(String given) throws IOException {
        if (!given.isEmpty()) {
            return new Postgres(Executables.find("", Path.of(given, "initdb").toString(), "").getParent());
        }
        File[] versions = Objects.requireNonNullElse(OF_DEBIAN.toFile().listFiles(), new File[0]);
        Optional<Path> installed = Stream.of(versions).filter(version -> new File(version, "bin/initdb").canExecute())
                .max(Comparator.comparingInt((File version) -> version.getName().length()).thenComparing(File::getName))
                .map(version -> version.toPath().resolve("bin"));
        boolean onPath = Executables.missing("", List.of("initdb"), Path.of(".")).isEmpty();
        return new Postgres(!onPath && installed.isPresent() ? installed.get() : Executables.find("initdb", "",
                "there is no PostgreSQL; install it (Debian, Ubuntu: postgresql) or name the directory of its"
                        + " programs, as in kine:postgres:DIRECTORY").toRealPath().getParent());
    }

    /** Returns the server's version, such as {@code PostgreSQL 15.18}. */
    String version() {
        return "PostgreSQL " + Pattern.compile("\\d+\\.\\d+").matcher(Question.answer(List.of(programs.resolve(NAME).toString()), "--version"))
                .results().map(MatchResult::group).findFirst().orElse("of an unknown version");
    }

    static boolean syncs(Map<String, String> settings) {
        return Stream.of("fsync", "synchronous_commit").noneMatch(name -> settings.getOrDefault(name, "").matches("(?i)off|false|no|0"));
    }

    List<String> command(NodePlace node, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(Map.of("listen_addresses", node.client().getAddress().getHostAddress(), "port",
                Integer.toString(node.client().getPort()), "unix_socket_directories", ""));
        List<String> words = new ArrayList<>(List.of("sh", "-c", IoTracer.START_SCRIPT + START, NAME, programs.toString(), node.data().toString()));
        all.forEach((name, value) -> words.addAll(List.of("-c", name + "=" + value)));
        return words;
    }

    static Map<String, String> environment() {
        return Map.of("MINOS_PASSWORD", PASSWORD);
    }

    /** Returns kine's {@code --endpoint}. */
    static String url(InetSocketAddress server) {
        return "postgres://" + USER + ":" + PASSWORD + "@" + server.getAddress().getHostAddress() + ":" + server.getPort()
                + "/postgres?sslmode=disable";
    }

    boolean acceptsConnections(InetSocketAddress server, Duration within) {
        return Question.run(List.of(programs.resolve("pg_isready").toString(), "-U", USER, "-d", NAME, "-h",
                server.getAddress().getHostAddress(), "-p", Integer.toString(server.getPort())), within)
                .status().equals(OptionalInt.of(0));
    }
}
