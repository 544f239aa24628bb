package io.minos.nemesis.fault;

import io.minos.nemesis.fault.Particulars.Part;
import io.minos.nemesis.process.LastWill;
import io.minos.nemesis.process.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fault of the user's own: one command line breaks a node, one mends it, and a third may say whether it is broken; without that, how the first ended is all there
 * is to see. They are run for each target by the shell of this machine. What was broken is mended when this JVM ends, too, however it does.
 */
final class ByCommand implements Fault {
    private static final Parameter<String> INJECT = required("inject", "the command that breaks a node", "kill -STOP {pid}");
    private static final Parameter<String> HEAL = required("heal", "the command that mends it", "kill -CONT {pid}");
    private static final Parameter<String> EVIDENCE = new Parameter<>("evidence", "", "be a command that succeeds when the fault can be seen", given -> given.getOrDefault("evidence", "").strip());
    private static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "30s");
    static final Particulars PARTICULARS =
            Particulars.breaking(Part.COMMANDS, it -> new ByCommand(it.id(), it.spec(), it.targets(), it.cluster()), INJECT, HEAL, EVIDENCE, TIMEOUT)
                    .only(Ground.HERE, Ground.HOSTS, Ground.ATTACHED)
                    .says("Commands of yours break the targets and mend them.");

    private static final Logger log = LoggerFactory.getLogger(ByCommand.class);
    /** What was done to another machine may take a while to be seen from here. */
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(10);
    private static final long LOOK_AGAIN_MILLIS = 200;
    private static final int LAST_ATTEMPTS = 3;
    private static final String PID = "{pid}";

    private final String id;
    private final Map<String, String> parameters;
    private final List<String> targets;
    private final ClusterControl cluster;
    /** By node that may be broken, what mends it. Held while a command breaks or mends, so that one that mends comes after. */
    private final Map<String, LastWill> mending = new LinkedHashMap<>();
    private boolean ending;
    private final Thread atShutdown = new Thread(this::healAtShutdown, "heal-at-shutdown");

    ByCommand(String id, FaultSpec spec, List<String> targets, ClusterControl cluster) {
        if (spec.kind() != FaultKind.COMMAND) {
            throw new IllegalStateException(spec.kind().text() + " needs nodes that Minos has started");
        }
        this.id = id;
        this.parameters = spec.parameters();
        this.targets = List.copyOf(targets);
        this.cluster = cluster;
    }

    private static Parameter<String> required(String name, String what, String example) {
        return new Parameter<>(name, "", "be " + what, example, given -> {
            String line = given.getOrDefault(name, "").strip();
            if (line.isEmpty()) {
                throw new IllegalArgumentException("command needs " + name + ", " + what);
            }
            return line;
        });
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Runtime.getRuntime().addShutdownHook(atShutdown); // refused when the JVM goes down already: then nothing more is broken
        Attempts attempts = new Attempts();
        for (String node : targets) {
            attempts.attempt(() -> inject(node, seen));
        }
        attempts.finish();
    }

    private void inject(String node, Consumer<Evidence> seen) throws IOException {
        String breaks = filled(INJECT, node);
        String mends = filled(HEAL, node);
        String sees = filled(EVIDENCE, node);
        Shell.Ended broken;
        synchronized (mending) {
            if (ending) {
                throw new IOException("Minos ends, and breaks nothing more");
            }
            var will = new LastWill(mends, output(node), TIMEOUT.in(parameters));
            mending.put(node, will);
            broken = run(node, breaks);
            will.settle();
        }
        if (sees.isEmpty()) {
            seen.accept(judged("inject", node, broken));
        } else {
            seen.accept(judged("evidence", node, look(node, sees)));
            seen.accept(Evidence.note("inject", node + ": " + broken.words()));
        }
    }

    private static Evidence judged(String what, String node, Shell.Ended ended) {
        String detail = node + ": " + ended.words();
        return ended.succeeded() ? Evidence.proof(what, detail) : Evidence.against(what, detail);
    }

    private Shell.Ended look(String node, String line) throws IOException {
        long endNanos = System.nanoTime() + SEEN_WITHIN.toNanos();
        Shell.Ended looked = run(node, line);
        while (!looked.succeeded() && System.nanoTime() - endNanos < 0 && Deadline.pause(LOOK_AGAIN_MILLIS)) {
            looked = run(node, line);
        }
        return looked;
    }

    private String filled(Parameter<String> command, String node) throws IOException {
        String line = command.in(parameters).replace("{node}", node).replace("{host}", cluster.host(node));
        if (!line.contains(PID)) {
            return line;
        }
        long pid = cluster.pid(node).orElseThrow(() -> new IOException("Minos knows no process of " + node + " to put in place of " + PID));
        return line.replace(PID, Long.toString(pid));
    }

    private Shell.Ended run(String node, String line) throws IOException {
        return Shell.run(line, output(node), TIMEOUT.in(parameters));
    }

    private Path output(String node) {
        return cluster.commandOutputs().resolve(id + "-" + node + ".txt");
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        synchronized (mending) {
            for (Map.Entry<String, LastWill> node : List.copyOf(mending.entrySet())) {
                if (attempts.attempt(() -> seen.accept(mend(node.getKey(), node.getValue().line())))) {
                    mending.remove(node.getKey()).revoke();
                }
            }
        }
        attempts.finish();
        try {
            Runtime.getRuntime().removeShutdownHook(atShutdown);
        } catch (IllegalStateException e) {
            // it runs now, and finds nothing left to do
        }
    }

    private Evidence mend(String node, String line) throws IOException {
        Shell.Ended mended = run(node, line);
        if (!mended.succeeded()) {
            throw new IOException(node + " is not mended: " + mended.words());
        }
        return Evidence.note("heal", node + ": " + mended.words());
    }

    private void healAtShutdown() {
        synchronized (mending) {
            ending = true;
        }
        for (int attempt = 1; attempt <= LAST_ATTEMPTS; attempt++) {
            try {
                heal(seen -> { });
                return;
            } catch (IOException e) {
                log.error("{} is not healed: {}", id, e.getMessage());
            }
        }
    }
}
