package io.minos.scenarios.cluster.attach;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.StoreProgram;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Late and lost responses of an existing server, with a client that is sound and one that is not. */
@Timeout(120)
@Tag("long")
public class ClientFaultsTest {
    private static final String ABSENT = "none";

    @TempDir
    Path directory;

    private final Map<String, String> data = new ConcurrentHashMap<>();
    private final Set<String> applied = ConcurrentHashMap.newKeySet();

    /** Sends one request a line. A careless client reports that a write has failed if no response comes in time. */
    public static final class Client extends SimpleStore<Socket> {
        private boolean careless;

        @Override
        public StoreProgram program(String detail) {
            careless = detail.equals("careless");
            return this;
        }

        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            throw new AssertionError("the server exists");
        }

        @Override
        public Socket connect(InetSocketAddress address) throws IOException {
            return new Socket(address.getAddress(), address.getPort());
        }

        private static String ask(Socket socket, String request) throws IOException {
            socket.getOutputStream().write((request + "\n").getBytes(UTF_8));
            String response = lines(socket).readLine();
            if (response == null) throw new EOFException();
            return response;
        }

        @Override
        public @Nullable String read(Socket socket, String key) throws IOException {
            String value = ask(socket, "get " + key);
            return value.equals(ABSENT) ? null : value;
        }

        @Override
        public void write(Socket socket, String key, String value) throws Exception {
            if (!careless) {
                ask(socket, "put " + key + " " + value);
                return;
            }
            // It has a connection for each write, so that no late response is taken for that of another request.
            try (var once = new Socket(socket.getInetAddress(), socket.getPort())) {
                once.setSoTimeout(100);
                ask(once, "put " + key + " " + value);
            } catch (SocketTimeoutException e) {
                throw new RefusedException("no response");
            }
        }

        @Override
        public void removeRunData(Socket socket, String prefix) throws IOException {
            ask(socket, "drop " + prefix);
        }
    }

    private static BufferedReader lines(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    private static void inBackground(Runnable work) {
        var thread = new Thread(work, "test-server");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept(ServerSocket listener) {
        try {
            Socket socket = listener.accept();
            inBackground(() -> accept(listener));
            try (socket) {
                BufferedReader requests = lines(socket);
                for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                    socket.getOutputStream().write((apply(line.split(" ", 3)) + "\n").getBytes(UTF_8));
                }
            }
        } catch (IOException e) {
            // The client has gone, or the test has ended.
        }
    }

    private String apply(String[] request) {
        if (request[0].equals("put")) {
            data.put(request[1], request[2]);
            applied.add(request[2]);
        } else if (request[0].equals("drop")) {
            data.keySet().removeIf(key -> key.startsWith(request[1]));
        }
        return data.getOrDefault(request[1], ABSENT);
    }

    private Judgement run(String client, Verdict expected, String fault) throws IOException {
        try (var listener = new ServerSocket(0, 100, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            inBackground(() -> accept(listener));
            Path file = Files.writeString(directory.resolve("scenario.yaml"), """
                    name: test
                    concurrency: 8
                    rate: 200
                    timeout: 400ms
                    workloads: [{kind: register}]
                    blastRadius: {nodes: 1}
                    duration: 2s
                    faults: [{kind: %s, at: 300ms, for: 1s}]
                    """.formatted(fault));
            var out = new StringWriter();
            String[] line = {
                "run",
                file.toString(),
                "--seed",
                "1",
                "--out",
                directory + "/run",
                "--yes",
                "--target",
                Client.class.getName() + ":" + client,
                "--attach",
                "127.0.0.1:" + listener.getLocalPort()
            };
            assertThat(Cli.execute(line, new PrintWriter(out), new PrintWriter(out)))
                    .as(out::toString)
                    .isEqualTo(expected.exitCode());
            return JudgementFile.read(directory.resolve("run/result.json"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"response-loss", "client-latency, parameters: {latency: 0.5s}"})
    void a_write_without_a_response_is_indeterminate_and_no_violation(String fault) throws IOException {
        Judgement judgement = run("sound", Verdict.VALID, fault);

        assertThat(judgement.effectiveFaults()).hasSize(1);
        List<Operation> writes =
                HistoryReader.read(directory.resolve("run/history.jsonl")).operations(Action.Write.class);
        assertThat(writes)
                .anyMatch(write -> write.indefinite() && applied.contains(((Action.Write) write.action()).value()));
        assertThat(data).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"response-loss", "client-latency, parameters: {latency: 0.2s}"})
    void a_client_that_takes_a_missing_response_for_a_failure_is_caught(String fault) throws IOException {
        Judgement judgement = run("careless", Verdict.INVALID, fault);

        assertThat(StoreRuns.checks(judgement, Verdict.INVALID)).contains("linearizable-register");
    }
}
