package io.minos.nemesis.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Something that a script keeps on a host for as long as this process wants it. The script waits at the end of a pipe from here, and so takes it away even when this
 * process is killed or the host is cut off.
 */
public final class Held {
    private static final long SECONDS_MAX = 15;
    private static final String READY = "ready";
    private static final String HOLD = "hold";
    private static final String BEFORE = """
            trap '' INT HUP TERM PIPE
            read -r word
            [ "$word" = hold ] || { echo 'it passes no input on, and so would not learn that Minos is gone; docker exec and kubectl exec do with -i'; exit 1; }
            """;
    private static final String UNTIL_LET_GO = "\necho " + READY + "\nwhile read -r nothing; do :; done\n";

    private final Process script;
    private final List<String> said;

    private Held(Process script, List<String> said) {
        this.script = script;
        this.said = List.copyOf(said);
    }

    /**
     * Returns when it is there.
     *
     * @param make makes it, and ends the script if that fails
     * @param takeAway is run at the end; after it nothing is left
     * @param arguments of both, {@code $1} and so on
     * @throws IOException it could not be made; the message has the script's last words
     */
    public static Held on(Host host, String make, String takeAway, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of("sh", "-c", BEFORE + make + UNTIL_LET_GO + takeAway, "minos"));
        words.addAll(List.of(arguments));
        Process script = new ProcessBuilder(host.words(words)).redirectErrorStream(true).start();
        boolean ready = false;
        try {
            tell(script);
            List<String> said = CompletableFuture.supplyAsync(() -> untilReady(script)).get(SECONDS_MAX, TimeUnit.SECONDS);
            ready = said.contains(READY);
            if (ready) {
                return new Held(script, said.subList(0, said.size() - 1));
            }
            throw new IOException(said.isEmpty() ? "it ended and said nothing" : String.join("; ", said));
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + SECONDS_MAX + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            if (!ready) {
                new Held(script, List.of()).letGo();
            }
        }
    }

    private static void tell(Process script) {
        try {
            script.getOutputStream().write((HOLD + "\n").getBytes(StandardCharsets.US_ASCII));
            script.getOutputStream().flush();
        } catch (IOException e) {
            // it has ended already, and has said why
        }
    }

    private static List<String> untilReady(Process script) {
        List<String> said = new ArrayList<>();
        Iterator<String> lines = script.inputReader(StandardCharsets.UTF_8).lines().iterator();
        while (!said.contains(READY) && lines.hasNext()) {
            said.add(lines.next());
        }
        return said;
    }

    /** What it printed when it was made, line by line. */
    public List<String> said() {
        return said;
    }

    /** Has it taken away, and does not wait for that. */
    public void release() {
        try {
            script.getOutputStream().close();
        } catch (IOException e) {
            // the script has ended already, or the way to it has
        }
    }

    /** Returns when it is taken away, or that takes too long. May be called again. */
    public void letGo() {
        release();
        try {
            if (!script.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                script.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
