package io.minos.nemesis.internal.command;

import io.minos.checker.internal.events.EvidenceFacts;
import io.minos.checker.internal.events.EvidenceKind;
import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.internal.Attempts;
import io.minos.nemesis.internal.Deadline;
import io.minos.nemesis.internal.Fault;
import io.minos.nemesis.internal.FaultDefinition;
import io.minos.nemesis.internal.FaultDefinition.Part;
import io.minos.nemesis.internal.Parameters;
import io.minos.nemesis.internal.crash.RecordedDisks;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.process.Placeholders;
import io.minos.nemesis.process.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fault of the user's own: one command line breaks a node, one mends it, and a third may say whether it is broken; without that, the node itself must show it.
 * They are run for each target by the shell of this machine or of the target's host. What was broken is mended when this JVM ends, too, however it does;
 * and a host also runs the heal command by itself when the heartbeat stops.
 */
public final class ByCommand implements Fault {
    private static final Parameter<String> INJECT = required("inject", "the command that breaks a node", "kill -STOP {pid}");
    private static final Parameter<String> HEAL = required("heal", "the command that undoes the fault", "kill -CONT {pid}");
    private static final Parameter<String> EVIDENCE = new Parameter<>("evidence", "", "be a command that succeeds when the fault can be seen", given -> line("evidence", given));
    private static final Parameter<Duration> TIMEOUT = Parameters.duration("timeout", "30s");
    /** The container or pod of each node, from n1 on. */
    public static final Parameter<List<String>> CONTAINERS = new Parameter<>("containers", "", "be names with blanks between",
            given -> Stream.of(given.getOrDefault("containers", "").split("[\\s,]+")).filter(name -> !name.isEmpty()).toList());

    public static final FaultDefinition DEFINITION =
            FaultDefinition.breaking(Part.COMMANDS, it -> new ByCommand(it.id(), it.parameters(), it.targets(), it.cluster(), it.overlapped()),
                    INJECT, HEAL, EVIDENCE, TIMEOUT, Parameters.WHERE, Parameters.REHEARSAL, CONTAINERS)
            .needs(Capability.COMMANDS).traits(FaultTrait.RUNS_COMMAND)
            .notDrawn("needs commands of yours, in a scenario file")
            .says("Your own commands inject a fault and heal it.");

    private static final Logger log = LoggerFactory.getLogger(ByCommand.class);
    /** What was done to another machine may take a while to be seen from here. */
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(10);
    private static final Duration GONE_WITHIN = Duration.ofSeconds(10);
    private static final long LOOK_AGAIN_MILLIS = 200;
    /** A heal command that fails quickly is tried again, since a connection may have dropped. */
    private static final int HEAL_ATTEMPTS = 3;
    private static final long HEAL_AGAIN_MILLIS = 200;
    private static final Duration HEAL_AGAIN_WITHIN = Duration.ofSeconds(5);
    /** One that waits for the fault must not keep it from being injected. */
    private static final Duration SEEN_BEFORE_WITHIN = Duration.ofSeconds(3);
    private static final String PID = "pid";
    private static final String DATA = "data";

    private final String id;
    private final Map<String, String> parameters;
    private final List<String> targets;
    private final Capabilities cluster;
    private final BooleanSupplier overlapped;
    /** By node that may be broken, what mends it. Held while a command breaks or mends, so that one that mends comes after. */
    private final Map<String, PendingHeal> mending = new LinkedHashMap<>();
    /** The nodes that have to show the fault themselves, and have not yet. */
    private final Map<String, NodeSymptoms> unproved = new LinkedHashMap<>();
    /** How their commands ended. It is reported after the symptom, because the console shows the first evidence. */
    private final Map<String, Evidence> afterSymptom = new LinkedHashMap<>();
    /** By node, the process that its heal command names. */
    private final Map<String, Long> healPids = new ConcurrentHashMap<>();
    /** By node, the evidence command that has proved the fault, and so must fail again after the heal. */
    private final Map<String, String> proofs = new ConcurrentHashMap<>();
    /** The nodes without such a command, until they have responded after the heal. */
    private final Set<NodeSymptoms> watched = ConcurrentHashMap.newKeySet();
    /** After the heal, an evidence command that is merely slow must not pass for one that fails. */
    private volatile Duration slowestProof = Duration.ZERO;
    private boolean ending;
    private final Thread atShutdown = new Thread(this::healAtShutdown, "heal-at-shutdown");

    ByCommand(String id, Map<String, String> parameters, List<String> targets, Capabilities cluster, BooleanSupplier overlapped) {
        this.id = id;
        this.parameters = parameters;
        this.targets = List.copyOf(targets);
        this.cluster = cluster;
        this.overlapped = overlapped;
    }

    private static Parameter<String> required(String name, String what, String example) {
        return new Parameter<>(name, "", "be " + what, example, given -> {
            String line = line(name, given);
            if (line.isEmpty()) {
                throw new IllegalArgumentException("command needs " + name + ", " + what);
            }
            return line;
        });
    }

    private static String line(String name, Map<String, String> given) {
        String line = given.getOrDefault(name, "").strip();
        Placeholders.unknown(line, List.of("node", "host", "port", "container", PID, DATA)).ifPresent(unknown -> {
            throw new IllegalArgumentException(name + " cannot have {" + unknown + "}; there are {node}, {host}, {port}, {container}, {pid}, {data}, and ${" + unknown + "} is the shell's");
        });
        return line;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Runtime.getRuntime().addShutdownHook(atShutdown); // refused when the JVM goes down already: then nothing more is broken
        Attempts attempts = new Attempts();
        for (String node : targets) {
            attempts.attempt(() -> inject(node, seen));
            cluster.find(RecordedDisks.class).ifPresent(disks -> disks.of(node).assumeSynced());
        }
        observe(seen);
        attempts.finish();
    }

    private void inject(String node, Consumer<Evidence> seen) throws IOException {
        String breaks = filled(INJECT, node);
        String mends = filled(HEAL, node);
        if (Placeholders.has(HEAL.in(parameters), PID)) {
            cluster.pid(node).ifPresent(pid -> healPids.put(node, pid));
        }
        String sees = filled(EVIDENCE, node);
        boolean seenBefore = !sees.isEmpty() && Shell.run(host(node), sees, output(node), SEEN_BEFORE_WITHIN).succeeded();
        Optional<NodeSymptoms> symptoms = sees.isEmpty() || seenBefore ? Optional.of(new NodeSymptoms(cluster, node)) : Optional.empty();
        symptoms.ifPresent(watched::add);
        Shell.Ended broken;
        synchronized (mending) {
            if (ending) {
                throw new IOException("Minos ends, and breaks nothing more");
            }
            var will = new PendingHeal(host(node), mends, output(node), TIMEOUT.in(parameters));
            mending.put(node, will);
            broken = run(node, breaks);
            will.settle();
        }
        if (symptoms.isEmpty()) {
            long startNanos = System.nanoTime();
            Shell.Ended looked = look(node, sees);
            if (looked.succeeded()) {
                proofs.put(node, sees);
                slowestProof = Duration.ofNanos(Math.max(slowestProof.toNanos(), System.nanoTime() - startNanos));
            }
            // The verdict quotes only this evidence, and the cause of a miss is mostly in the output of inject.
            seen.accept(looked.succeeded() ? judged("evidence", node, looked)
                    : Evidence.against("evidence", node + ": " + looked.words() + "; inject: " + broken.words()));
        } else if (seenBefore) {
            seen.accept(Evidence.note("evidence", node + ": it succeeded before inject, so it proves nothing; now: " + run(node, sees).words()));
        } else if (!broken.succeeded()) {
            seen.accept(judged("inject", node, broken));
            return;
        }
        symptoms.ifPresent(shown -> unproved.put(node, shown));
        Evidence ran = Evidence.note("inject", node + ": " + broken.words());
        if (symptoms.isEmpty()) {
            seen.accept(ran);
        } else {
            afterSymptom.put(node, ran);
        }
    }

    @Override
    public void observe(Consumer<Evidence> seen) {
        if (overlapped.getAsBoolean()) {
            return; // The other fault may be the cause of any symptom.
        }
        for (String node : List.copyOf(unproved.keySet())) {
            unproved.get(node).look().ifPresent(symptom -> {
                unproved.remove(node);
                seen.accept(Evidence.proof("node", node + " " + symptom));
                seen.accept(afterSymptom.remove(node));
            });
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
        String line = command.in(parameters);
        Map<String, List<String>> values = new HashMap<>(
                Map.of("node", List.of(node), "host", List.of(cluster.nodes().host(node))));
        if (Placeholders.has(line, "port")) {
            values.put("port", List.of(Integer.toString(cluster.nodes().port(node).orElseThrow(() ->
                    new IOException(node + " has no port to put in place of {port}")))));
        }
        if (Placeholders.has(line, "container")) {
            List<String> named = CONTAINERS.in(parameters);
            values.put("container", List.of(IntStream.range(0, named.size()).filter(i -> node.equals("n" + (i + 1)))
                    .mapToObj(named::get).findFirst()
                    .orElseThrow(() -> new IOException("the parameter containers has no name for " + node))));
        }
        if (Placeholders.has(line, PID)) {
            long pid = cluster.pid(node).orElseThrow(() -> new IOException("Minos knows no process of " + node + " to put in place of {pid}"));
            values.put(PID, List.of(Long.toString(pid)));
        }
        if (Placeholders.has(line, DATA)) {
            DataFiles files = cluster.find(DataFiles.class).orElseThrow(() ->
                    new IOException("Minos knows no data directory of " + node + " to put in place of {data}"));
            values.put(DATA, List.of(files.data(node).toAbsolutePath().toString()));
        }
        return Placeholders.filledScript(line, values);
    }

    private Shell.Ended run(String node, String line) throws IOException {
        return Shell.run(host(node), line, output(node), TIMEOUT.in(parameters));
    }

    private Host host(String node) {
        return Parameters.WHERE.in(parameters).equals("host") ? cluster.nodes().machine(node) : Host.HERE;
    }

    private Path output(String node) {
        return cluster.nodes().commandOutputs().resolve(id + "-" + node + ".txt");
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        new Attempts().attempt(() -> observe(seen)); // whatever goes wrong with it, the node has to be mended
        String why = overlapped.getAsBoolean() ? " showed no symptom that another fault in force could not have caused;"
                : " did not end, stop answering or lose its leadership;";
        unproved.keySet().forEach(node -> seen.accept(Evidence.against("node", node + why
                + " give the fault an evidence command that fails before inject and succeeds after it")));
        unproved.clear();
        afterSymptom.values().forEach(seen);
        afterSymptom.clear();
        mendAll(seen);
    }

    private void mendAll(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        synchronized (mending) {
            for (Map.Entry<String, PendingHeal> node : List.copyOf(mending.entrySet())) {
                if (attempts.attempt(() -> seen.accept(mend(node.getKey(), node.getValue().line())))) {
                    mending.remove(node.getKey()).revoke();
                }
                node.getValue().lapse().ifPresent(why ->
                        seen.accept(Evidence.malfunction("heartbeat", "the fault on " + node.getKey() + " " + why)));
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
        long endNanos = System.nanoTime() + HEAL_AGAIN_WITHIN.toNanos();
        Shell.Ended mended = run(node, line);
        for (int attempt = 2; attempt <= HEAL_ATTEMPTS && !mended.succeeded() && System.nanoTime() - endNanos < 0
                && Deadline.pause(HEAL_AGAIN_MILLIS); attempt++) {
            mended = run(node, line);
        }
        if (!mended.succeeded() && hasEnded(node)) {
            return Evidence.note("heal", node + ": the process that the command names has ended; " + mended.words());
        }
        if (!mended.succeeded()) {
            throw new IOException(node + ": " + mended.words());
        }
        return Evidence.note("heal", node + ": " + mended.words());
    }

    /** A heal command can succeed and heal nothing. */
    @Override
    public List<Evidence> doubtsAboutHeal(boolean waits) {
        long endNanos = System.nanoTime()
                + (waits ? Math.min(GONE_WITHIN.toNanos(), TIMEOUT.in(parameters).toNanos()) : 0);
        List<Evidence> doubts = new ArrayList<>();
        new TreeMap<>(proofs).forEach((node, sees) -> doubt(node, sees, endNanos).ifPresentOrElse(
                why -> doubts.add(Evidence.note("heal-unconfirmed",
                        node + ": the heal command succeeded, but the evidence command " + why)
                        .stating(EvidenceFacts.of(EvidenceKind.HEAL_UNCONFIRMED))),
                () -> proofs.remove(node)));
        return doubts;
    }

    private Optional<String> doubt(String node, String sees, long endNanos) {
        try {
            Shell.Ended looked;
            do {
                looked = Shell.run(host(node), sees, output(node), SEEN_BEFORE_WITHIN.plus(slowestProof));
            } while (looked.succeeded() && System.nanoTime() - endNanos < 0 && Deadline.pause(LOOK_AGAIN_MILLIS));
            return looked.succeeded() ? Optional.of("still succeeds: " + looked.words()) : Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot be run: " + e.getMessage());
        }
    }

    @Override
    public boolean lingers() {
        watched.removeIf(node -> !node.isSilent());
        return !watched.isEmpty();
    }

    /** Another fault or the end of Minos may have killed the process that the heal command was to resume. */
    private boolean hasEnded(String node) throws IOException {
        Long pid = healPids.get(node);
        return pid != null && HostProcess.of(cluster.nodes().machine(node), pid).hasEnded();
    }

    @Override
    public List<String> remedies() {
        synchronized (mending) {
            return mending.entrySet().stream().map(node -> host(node.getKey()).commandLine(node.getValue().line())).toList();
        }
    }

    @Override
    public boolean outlivesMinos() {
        return true;
    }

    @Override
    public void healAtExit(Consumer<Evidence> seen) throws IOException {
        synchronized (mending) {
            ending = true;
        }
        mendAll(seen);
    }

    private void healAtShutdown() {
        try {
            healAtExit(seen -> { });
        } catch (IOException e) {
            log.error("{} is not healed: {}", id, e.getMessage());
        }
    }
}
