package io.minos.scenarios.store.sql.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** The owner and other client of database servers on loopback, who lets Minos attach to them. */
final class Bystander implements AutoCloseable {
    static final String PASSWORD = UUID.randomUUID().toString();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    Bystander(Path directory) {
        this.directory = directory;
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).ignoreExceptionsInstanceOf(SQLException.class).untilAsserted(assertion);
    }

    /** Starts a shell line in the directory, and not as root, which servers refuse. */
    Process start(String line) throws IOException {
        String user = "[ $(id -u) != 0 ] || set -- unshare --user --map-user=65534 --map-group=65534; ";
        return start(
                directory.resolve(processes.size() + ".log"),
                List.of("sh", "-c", user + "exec \"$@\" sh -ec \"$0\"", line));
    }

    private Process start(Path log, List<String> command) throws IOException {
        processes.add(
                0,
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start());
        return processes.get(0);
    }

    void shell(String line) throws IOException, InterruptedException {
        Path log = directory.resolve(processes.size() + ".log");
        assertThat(exit(start(line))).as(Files.readString(log)).isZero();
    }

    private static int exit(Process process) throws InterruptedException {
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    /** Returns all values that the statements select on a new connection. */
    static List<String> sql(String url, String... statements) throws SQLException {
        List<String> values = new ArrayList<>();
        var properties = new Properties();
        // MariaDB's driver would demand TLS, and PostgreSQL's ignores this name.
        properties.putAll(Map.of("user", "admin", "password", PASSWORD, "sslMode", "disable"));
        try (Connection connection = DriverManager.getConnection(url, properties);
                Statement statement = connection.createStatement()) {
            for (String text : statements) {
                ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
                while (rows != null && rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        values.add(rows.getString(column));
                    }
                }
            }
        }
        return values;
    }

    static SqlStore attach(String user, String... urls) throws IOException {
        Map<String, String> nodes = new TreeMap<>();
        Stream.of(urls).forEach(url -> nodes.put("n" + (nodes.size() + 1), url));
        return (SqlStore) AttachableStore.of(urls[0])
                .orElseThrow()
                .attach(new AttachableStore.Request(nodes, user, PASSWORD, Map.of()));
    }

    static String refusal(String user, String... urls) throws IOException {
        return attach(user, urls).refusal(Map.of()).orElse("");
    }

    private List<String> run(String urls, String time, Path out) {
        return List.of(
                "run",
                "--attach",
                urls,
                "--user",
                "admin:" + PASSWORD,
                "--workload",
                "list-append",
                "--concurrency",
                "4",
                "--time-limit",
                time,
                "--out",
                out.toString());
    }

    /** Returns the console of a run, which must be VALID. */
    String runToEnd(String urls) throws IOException {
        String[] line =
                run(urls, "1s", Files.createTempDirectory(directory, "run")).toArray(String[]::new);
        return StoreRuns.output(line);
    }

    /** Returns the console of a run that a signal ends during its load. The JVM treats SIGTERM as it does Ctrl-C. */
    String runAndInterrupt(String urls) throws IOException, InterruptedException {
        Path out = Files.createTempDirectory(directory, "run");
        Path console = directory.resolve("console.txt");
        Process minos = start(
                console,
                Stream.concat(
                                JavaCommand.of(
                                        "-XX:TieredStopAtLevel=1",
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        Main.class.getName())
                                        .stream(),
                                run(urls, "2m", out).stream())
                        .toList());
        eventually(() -> assertThat(out.resolve("history.jsonl")).content().hasSizeGreaterThan(30_000));
        minos.destroy();
        assertThat(exit(minos)).isNotZero();
        return Files.readString(console);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
        processes.forEach(process -> process.onExit()
                .completeOnTimeout(process, 10, TimeUnit.SECONDS)
                .join()
                .destroyForcibly());
    }
}
