package io.minos.scenarios.store.sql.postgres;

import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.NodePlace;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An installation of PostgreSQL, and how a server is started from it: as a node, or as another store's backend.
 *
 * @param programs the directory with {@code initdb}, {@code postgres} and {@code pg_basebackup}
 */
public record PostgresServer(Path programs) {
    public static final String NAME = "postgres";
    public static final String USER = "minos";
    /** Other users of the machine can reach the port, and a superuser of the database can run programs. */
    public static final String PASSWORD = UUID.randomUUID().toString();

    public static final Map<String, String> ENVIRONMENT = Map.of("PGUSER", USER, "PGPASSWORD", PASSWORD);

    private static final File OF_DEBIAN = new File("/usr/lib/postgresql");

    /**
     * @param given the directory of its programs; empty for those on the PATH, or else Debian's newest
     * @param target the target after which the user can name that directory
     */
    public static PostgresServer find(String given, String target) throws IOException {
        if (!given.isEmpty()) {
            return new PostgresServer(
                    Executables.find("", given + "/initdb", "").getParent());
        }
        Optional<Path> installed = Stream.of(Objects.requireNonNullElse(OF_DEBIAN.listFiles(), new File[0]))
                .filter(version -> new File(version, "bin/initdb").canExecute())
                .max(Comparator.comparingInt((File version) -> version.getName().length())
                        .thenComparing(File::getName))
                .map(version -> version.toPath().resolve("bin"));
        return new PostgresServer(
                Executables.isUnknownName("initdb") && installed.isPresent()
                        ? installed.get()
                        : Executables.find(
                                        "initdb",
                                        "",
                                        "there is no PostgreSQL; install it (Debian, Ubuntu: postgresql) or"
                                                + " name the directory of its programs, as in " + target + ":DIRECTORY")
                                .toRealPath()
                                .getParent());
    }

    /** Returns the server's version, such as {@code 15.18} or {@code 19beta1}; empty if it prints none. */
    public String version() {
        return Pattern.compile("\\d[\\w.]+")
                .matcher(Executables.output(programs.resolve(NAME), "--version"))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }

    /** Returns whether a setting that is on by default is off, in any of PostgreSQL's spellings. */
    public static boolean isOff(Map<String, String> settings, String name) {
        return settings.getOrDefault(name, "").matches("(?i)off?|f|fa|fal|false?|no?|0");
    }

    /** Returns the variables that could point PostgreSQL's programs at somebody else's database. */
    public static Set<String> withheld(Set<String> variables) {
        return variables.stream().filter(name -> name.startsWith("PG")).collect(Collectors.toSet());
    }

    /**
     * @param creates whether the node creates the database at its first start; otherwise it copies the primary's
     * @param others the other servers, of which a standby follows whichever is the primary
     */
    public List<String> command(
            NodePlace node, Map<String, String> settings, boolean creates, List<InetSocketAddress> others) {
        String primary = others.isEmpty()
                ? ""
                : "target_session_attrs=primary connect_timeout=2 sslmode=disable"
                        + " gssencmode=disable host="
                        + others.stream().map(InetSocketAddress::getHostString).collect(Collectors.joining(","))
                        + " port="
                        + others.stream()
                                .map(other -> Integer.toString(other.getPort()))
                                .collect(Collectors.joining(","));
        List<String> arguments = new ArrayList<>(
                List.of(programs.toString(), node.data().toString(), Boolean.toString(creates), primary));
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(Map.of(
                "listen_addresses",
                node.client().getAddress().getHostAddress(),
                "port",
                Integer.toString(node.client().getPort()),
                "unix_socket_directories",
                "",
                "cluster_name",
                node.name()));
        all.forEach((name, value) -> arguments.addAll(List.of("-c", name + "=" + value)));
        return Executables.startScript(PostgresServer.class, "start-postgres.sh", arguments);
    }
}
