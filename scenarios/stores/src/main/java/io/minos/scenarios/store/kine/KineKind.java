package io.minos.scenarios.store.kine;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.probe.ScratchNode;
import io.minos.scenarios.store.sql.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the kine on the PATH, or the one at a path, and probes it once. Its versions differ in what they support. */
public final class KineKind implements StoreKind {
    private static final Map<Path, ApiSupport> PROBED = new HashMap<>();
    private static final Pattern OVER_POSTGRES = Pattern.compile("(?:(.+)\\+)?" + PostgresServer.NAME + "(?::(.+))?");
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(30);

    @Override
    public String name() {
        return "kine";
    }

    @Override
    public List<String> targets() {
        return List.of("kine", "kine:PATH", "kine:postgres", "kine:PATH+postgres");
    }

    @Override
    public StoreProgram program(String detail) throws IOException {
        Matcher overPostgres = OVER_POSTGRES.matcher(detail);
        boolean hasServer = overPostgres.matches();
        // The clients of these databases may be on the PATH under the same names.
        if (!hasServer && (detail.matches("mysql|mariadb|nats|sqlite3?") || Executables.isUnknownName(detail))) {
            throw new IOException(
                    detail + " is not a kine on the PATH, and Minos runs kine only on SQLite or PostgreSQL;"
                            + " use kine or kine:postgres");
        }
        Path executable = Executables.find(
                "kine",
                hasServer ? Objects.requireNonNullElse(overPostgres.group(1), "") : detail,
                "there is no kine on the PATH; install it from a release of k3s-io/kine, or give --target kine:PATH");
        Optional<PostgresServer> server = hasServer
                ? Optional.of(
                        PostgresServer.find(Objects.requireNonNullElse(overPostgres.group(2), ""), "kine:postgres"))
                : Optional.empty();
        return new KineProgram(executable, support(executable), server);
    }

    private static synchronized ApiSupport support(Path executable) throws IOException {
        if (!PROBED.containsKey(executable)) {
            try {
                PROBED.put(executable, ScratchNode.probe(new KineProgram(executable, ApiSupport.FULL), SERVES_WITHIN));
            } catch (IOException e) {
                throw new IOException(
                        "cannot probe " + executable + ": " + e.getMessage()
                                + "; name a kine that was built with SQLite",
                        e);
            }
        }
        return PROBED.get(executable);
    }

    /** Every kine has what Kubernetes needs; the rest is for the probe to find. */
    @Override
    public boolean wouldAnswer(String f) {
        return Set.of(ApiCall.RANGE, ApiCall.TXN, F.WATCH).contains(f);
    }

    /** kine's README allows a SQLite database only one instance. */
    @Override
    public boolean wouldBeSingleNode() {
        return true;
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of();
    }
}
