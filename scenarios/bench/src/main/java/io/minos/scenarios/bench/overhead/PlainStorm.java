package io.minos.scenarios.bench.overhead;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.nemesis.network.Ports;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.bench.BenchProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Kills and pauses three members of etcd as fast as they recover, and checks nothing. A fault ends when the others have
 * taken some writes, and the next one begins when its member has taken one.
 */
final class PlainStorm implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final List<Integer> WRITES_PER_FAULT = List.of(1, 3, 20);
    private static final Duration REQUEST_WITHIN = Duration.ofMillis(100);
    private static final Duration WRITE_WITHIN = Duration.ofSeconds(20);
    private static final int REST_MILLIS = 8;

    private final Path etcd;
    private final Path data;
    private final List<Integer> ports = Ports.free(2 * MEMBERS);
    private final Map<Integer, BenchProcess> members = new HashMap<>();
    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** @param data an empty directory, in memory as the disks of a run are */
    PlainStorm(Path etcd, Path data) throws IOException {
        this.etcd = etcd;
        this.data = data;
    }

    double faultsPerMinute(Duration time) throws IOException, InterruptedException {
        for (int member = 0; member < MEMBERS; member++) {
            start(member);
        }
        write(0, 1);
        var random = new SplittableRandom(1);
        long startNanos = System.nanoTime();
        int faults = 0;
        for (Deadline end = Deadline.after(time); !end.hasPassed(); faults++) {
            int member = random.nextBoolean() ? leader() : (leader() + random.nextInt(1, MEMBERS)) % MEMBERS;
            Process process = members.get(member).process();
            boolean kills = random.nextInt(3) == 0;
            if (kills) {
                process.destroyForcibly().waitFor(WRITE_WITHIN.toSeconds(), TimeUnit.SECONDS);
            } else {
                Signal.STOP.send(process.pid());
            }
            write((member + 1) % MEMBERS, WRITES_PER_FAULT.get(random.nextInt(WRITES_PER_FAULT.size())));
            if (kills) {
                start(member);
            } else {
                Signal.CONT.send(process.pid());
            }
            write(member, 1);
        }
        return faults * 60e9 / (System.nanoTime() - startNanos);
    }

    private void start(int member) throws IOException {
        String cluster = IntStream.range(0, MEMBERS)
                .mapToObj(one -> "n" + one + "=" + url(MEMBERS + one))
                .collect(Collectors.joining(","));
        List<String> command = List.of(
                etcd.toString(),
                "--name=n" + member,
                "--data-dir=" + data.resolve("n" + member),
                "--initial-cluster=" + cluster,
                "--listen-client-urls=" + url(member),
                "--advertise-client-urls=" + url(member),
                "--listen-peer-urls=" + url(MEMBERS + member),
                "--initial-advertise-peer-urls=" + url(MEMBERS + member),
                "--heartbeat-interval=10",
                "--election-timeout=60",
                "--snapshot-count=20");
        members.put(member, new BenchProcess(command, Map.of(), data.resolve("n" + member + ".log"), Duration.ZERO));
    }

    private String url(int port) {
        return "http://127.0.0.1:" + ports.get(port);
    }

    /** Returns any member during an election. */
    private int leader() throws InterruptedException {
        for (int member = 1; member < MEMBERS; member++) {
            JsonNode status = ask(member, "maintenance/status", "{}").orElse(json.nullNode());
            if (status.has("leader") && status.get("leader").equals(status.at("/header/member_id"))) return member;
        }
        return 0;
    }

    private void write(int member, int writes) throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(WRITE_WITHIN);
        for (int done = 0; done < writes; Thread.sleep(REST_MILLIS)) {
            if (ask(member, "kv/put", "{\"key\":\"aw==\",\"value\":\"dg==\"}").isPresent()) {
                done++;
            } else if (deadline.hasPassed()) {
                throw new IOException("etcd took no write for " + WRITE_WITHIN.toSeconds() + " s of the plain storm");
            }
        }
    }

    private Optional<JsonNode> ask(int member, String method, String body) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url(member) + "/v3/" + method))
                .timeout(REQUEST_WITHIN)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(json.readTree(response.body())) : Optional.empty();
        } catch (IOException unavailable) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        client.shutdownNow();
        members.values().forEach(BenchProcess::close);
        Ports.release(ports);
    }
}
