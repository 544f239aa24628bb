package io.minos.scenarios.process;

import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.process.DefaultSignals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Ties a process to the life of this JVM: even when it is killed with SIGKILL, Linux kills the process after it. Without
 * util-linux's {@code setpriv} it does not. What comes of the process is not tied: see {@link TiedProcess}.
 */
public final class Tether {
    private static final List<String> DEATH_SIGNAL = List.of("setpriv", "--pdeathsig", "KILL", "--");
    private static final List<String> OWN_SESSION = DefaultSignals.around("setsid");
    private static final long SECONDS_MAX = 5;
    /**
     * prctl(2), PR_SET_PDEATHSIG: the parent that must not die is the <em>thread</em> that started the process. This one lives
     * as long as the JVM; the nemesis thread, which starts nodes again, does not.
     */
    private static final ExecutorService STARTER = Executors.newSingleThreadExecutor(Daemons.named("starter"));

    private static final class Tried {
        private static final List<String> SESSION = works(OWN_SESSION) ? OWN_SESSION : List.of();
        private static final List<String> SIGNAL = works(DEATH_SIGNAL) ? DEATH_SIGNAL : List.of();
    }

    private Tether() {}

    /**
     * To be put in front of a node's own command, and behind whatever changes its privileges, since that unties it. None where
     * it cannot work.
     */
    public static List<String> words() {
        List<String> words = new ArrayList<>(Tried.SESSION);
        words.addAll(Tried.SIGNAL);
        return words;
    }

    /**
     * To be put in front of a command: a terminal's signals, and those to our own group, do not reach it then, and it ignores
     * none that this JVM was started to ignore. The process stays the same. None where it cannot work.
     */
    static List<String> ownSession() {
        return Tried.SESSION;
    }

    static Process start(ProcessBuilder builder) throws IOException {
        try {
            return STARTER.submit(builder::start).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static boolean works(List<String> words) {
        List<String> command = new ArrayList<>(words);
        command.add("true");
        try {
            Process tried = new ProcessBuilder(command).redirectErrorStream(true).start();
            return tried.waitFor(SECONDS_MAX, TimeUnit.SECONDS) && tried.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
