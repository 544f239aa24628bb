package io.minos.scenarios.run.judge;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.knossos.Knossos;
import io.minos.reports.text.NextCommands;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The place where {@code minos setup-knossos} puts Knossos, and where runs find it.
 *
 * @param home has a directory for each version
 * @param isNamed whether the user has chosen the place, and so expects a cross-check
 */
public record InstalledKnossos(Path home, boolean isNamed) {
    public static final String VERSION = "0.3.15";
    /** The environment variable that names the place, or is {@code off}. */
    public static final String VARIABLE = "MINOS_KNOSSOS";

    private static final int LOADING_SECONDS_MAX = 60;
    /** Loading takes seconds, so the runs of one process share it. */
    private static final Map<Path, Future<Engine>> LOADED = new ConcurrentHashMap<>();

    /** Returns the place for this environment; empty if Knossos is turned off. */
    public static Optional<InstalledKnossos> of(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (named.equals("off")) return Optional.empty();
        if (!named.isEmpty()) {
            return Optional.of(new InstalledKnossos(Path.of(named).toAbsolutePath(), true));
        }
        String data = environment.getOrDefault("XDG_DATA_HOME", "");
        Path share = data.startsWith("/")
                ? Path.of(data)
                : Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".local", "share");
        return Optional.of(new InstalledKnossos(share.resolve("minos-knossos"), false));
    }

    /** Returns the Knossos of this process's environment, if it is installed and not turned off. */
    public static Optional<InstalledKnossos> find() {
        return of(System.getenv()).filter(InstalledKnossos::exists);
    }

    /** Returns a judge that cross-checks runs if the user has Knossos, and otherwise the same judge. */
    public static Judge addTo(Judge judge) {
        return of(System.getenv())
                .filter(knossos -> knossos.isNamed || knossos.exists())
                .map(knossos -> judge.crossCheckedBy(knossos::engine))
                .orElse(judge);
    }

    /** Returns a sentence that says why {@link #find} finds nothing, and what to do. */
    public static String whyMissing() {
        return of(System.getenv())
                .map(InstalledKnossos::notInstalled)
                .orElse("Knossos is turned off by " + VARIABLE + "=off: unset that variable, and install Knossos with `"
                        + command() + "`.");
    }

    private static String command() {
        return NextCommands.launcher() + " setup-knossos";
    }

    private String notInstalled() {
        return "Knossos is not installed in " + home + ": install it with `" + command() + "`.";
    }

    /** Returns the directory of the jars. It appears only when all of them are there. */
    public Path directory() {
        return home.resolve(VERSION);
    }

    public String classPath() {
        return directory() + File.separator + "*";
    }

    private boolean exists() {
        return Files.isDirectory(directory());
    }

    private Engine engine() {
        if (!exists()) throw new HarnessFailure(notInstalled());
        try {
            return LOADED.computeIfAbsent(home, absent -> startLoading()).get(LOADING_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new HarnessFailure(
                    e.getCause() instanceof HarnessFailure explained
                            ? explained.getMessage()
                            : "Knossos cannot be loaded: " + e.getCause() + "; install it again with `" + command()
                                    + "`.",
                    e);
        } catch (TimeoutException e) {
            throw new HarnessFailure("Knossos did not load within " + LOADING_SECONDS_MAX + " s.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HarnessFailure("Minos was interrupted while it loaded Knossos.", e);
        }
    }

    private Future<Engine> startLoading() {
        var loading = new FutureTask<Engine>(() -> Knossos.load(classPath(), Knossos.Algorithm.WGL));
        var thread = new Thread(loading, "knossos-loader");
        thread.setDaemon(true);
        thread.start();
        return loading;
    }
}
