package io.minos.reports.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Headless Chromium with one tab, driven by its DevTools protocol (https://chromedevtools.github.io/devtools-protocol/).
 * It reaches only this machine. Every wait ends after a minute with an {@link IOException}. For one thread.
 */
public final class Chromium implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long SECONDS_MAX = 60;
    private static final long POLL_MILLIS = 20;
    private static final Map<String, Integer> KEY_CODES = Map.of("Tab", 9, "Enter", 13, "Escape", 27);

    private final Process process;
    private final WebSocket socket;
    private final String session;
    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final List<JsonNode> events = new ArrayList<>();
    private int requests;

    /** Returns the browser on the PATH, if there is one. */
    public static Optional<Path> program() {
        String[] path = System.getenv().getOrDefault("PATH", "").split(":");
        return Stream.of("chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> Arrays.stream(path).map(place -> Path.of(place, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** @param profile a new directory of its own */
    public Chromium(Path profile) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                program().orElseThrow().toString(),
                "--headless",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--remote-debugging-port=0",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--user-data-dir=" + profile));
        // Chromium refuses to start as root with its sandbox.
        if (Files.getAttribute(Files.createDirectories(profile), "unix:uid").equals(0)) command.add("--no-sandbox");
        command.add("about:blank");
        Path log = profile.resolve("chromium.log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill)); // an interrupted command leaves no browser
        try {
            socket = done(
                    HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(address(profile, log), new Inbox()));
            JsonNode tab = request(null, "Target.createTarget", Map.of("url", "about:blank"))
                    .path("targetId");
            session = request(null, "Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
                    .path("sessionId")
                    .asText();
        } catch (IOException | InterruptedException | RuntimeException e) {
            kill();
            throw e;
        }
    }

    private URI address(Path profile, Path log) throws IOException, InterruptedException {
        Path file = profile.resolve("DevToolsActivePort");
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
        while (process.isAlive() && System.nanoTime() < end) {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            if (lines.size() == 2) return URI.create("ws://127.0.0.1:" + lines.get(0) + lines.get(1));
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        throw new IOException(
                "Chromium does not start: " + Files.readString(log).strip().replace('\n', ' '));
    }

    private final class Inbox implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                messages.add(text.toString());
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }

    private static <T> T done(Future<T> future) throws IOException, InterruptedException {
        try {
            return future.get(SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("Chromium cannot be reached: " + e, e);
        }
    }

    /** Sends a command to the tab and returns its result. */
    public JsonNode ask(String method, Map<String, Object> parameters) throws IOException, InterruptedException {
        return request(session, method, parameters);
    }

    private JsonNode request(@Nullable String tab, String method, Map<String, Object> parameters)
            throws IOException, InterruptedException {
        Map<String, Object> request = new HashMap<>(Map.of("id", ++requests, "method", method, "params", parameters));
        if (tab != null) request.put("sessionId", tab);
        done(socket.sendText(JSON.writeValueAsString(request), true));
        while (true) {
            String message = messages.poll(SECONDS_MAX, TimeUnit.SECONDS);
            if (message == null) throw new IOException("Chromium does not answer " + method);
            JsonNode read = JSON.readTree(message);
            if (read.path("id").asInt() != requests) {
                events.add(read);
            } else if (read.has("error")) {
                throw new IOException("Chromium refuses " + method + ": " + read.path("error"));
            } else {
                return read.path("result");
            }
        }
    }

    /** Returns and forgets the events that have arrived, from the domains that were enabled with {@link #ask}. */
    public List<JsonNode> takeEvents() {
        List<JsonNode> taken = List.copyOf(events);
        events.clear();
        return taken;
    }

    /** Returns the value of an expression in the page as text, after waiting for it if it is a promise. */
    public String evaluate(String expression) throws IOException, InterruptedException {
        JsonNode result = ask(
                "Runtime.evaluate",
                Map.of(
                        "expression",
                        "Promise.resolve(" + expression + ").then(String)",
                        "returnByValue",
                        true,
                        "awaitPromise",
                        true));
        if (result.has("exceptionDetails")) {
            throw new IOException(expression + " fails: "
                    + result.path("result").path("description").asText());
        }
        return result.path("result").path("value").asText();
    }

    /** Waits until an expression in the page is true. It may fail until then, as it does while a page is loading. */
    public void await(String expression) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
        while (!holds(expression)) {
            if (System.nanoTime() > end) {
                throw new IOException("never true: " + expression + " at "
                        + evaluate("location.href + ' ' + document.body.innerText"));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean holds(String expression) throws InterruptedException {
        try {
            return evaluate(expression).equals("true");
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Loads a page anew, even if only its fragment differs from the one that is open. */
    public void open(URI address) throws IOException, InterruptedException {
        ask("Page.navigate", Map.of("url", "about:blank"));
        await("location.href === 'about:blank'");
        ask("Page.navigate", Map.of("url", address.toString()));
        await("document.readyState === 'complete' && location.href !== 'about:blank'");
    }

    /** Sets the window's width in pixels, and the colour scheme that the user prefers. */
    public void look(int width, boolean dark) throws IOException, InterruptedException {
        ask(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        ask(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    /** @param key a character, or a name such as Tab or ArrowLeft */
    public void press(String key) throws IOException, InterruptedException {
        ask(
                "Input.dispatchKeyEvent",
                key.length() == 1
                        ? Map.of("type", "keyDown", "key", key, "text", key)
                        : Map.of(
                                "type",
                                "keyDown",
                                "key",
                                key,
                                "code",
                                key,
                                "windowsVirtualKeyCode",
                                KEY_CODES.getOrDefault(key, 0)));
        ask("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
    }

    /** Returns the processor time of the browser's processes that are alive. */
    public Duration cpuTime() {
        return processes()
                .map(one -> one.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private Stream<ProcessHandle> processes() {
        return Stream.concat(process.descendants(), Stream.of(process.toHandle()));
    }

    private void kill() {
        processes().toList().forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        List<ProcessHandle> all = processes().toList();
        try {
            socket.sendText("{\"id\":0,\"method\":\"Browser.close\"}", true);
            process.waitFor(SECONDS_MAX, TimeUnit.SECONDS); // its profile is about to be deleted
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
