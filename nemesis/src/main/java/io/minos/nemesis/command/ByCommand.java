package io.minos.nemesis.command;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.Placeholders;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fault of the user's own. One command breaks a node, one heals it, and a third may say whether it is broken; without
 * the third, the node itself must show the fault. A {@link CommandTarget} runs them for each node. The heal also runs
 * when this JVM ends in any way, and a host runs it by itself when the heartbeat stops.
 */
public final class ByCommand implements Fault {
    private static final Parameter<String> INJECT = required(
                    "inject", "the command that breaks a node", "kill -STOP {pid}")
            .means("`sh` runs this command once for each target to begin the fault.");
    private static final Parameter<String> HEAL = required(
                    "heal", "the command that undoes the fault", "kill -CONT {pid}")
            .means("`sh` runs this command once for each target to end the fault, even if `inject` has failed.");
    private static final Parameter<String> EVIDENCE = new Parameter<>(
                    "evidence",
                    "",
                    "be a command that succeeds when the fault can be seen",
                    given -> line("evidence", given))
            .means("This command must fail before `inject`, and succeed while the fault is in force.");
    private static final Parameter<Duration> TIMEOUT = Parameters.duration("timeout", "30s")
            .means("Minos kills a command that runs for longer. `inject` may run on once the evidence shows.");
    /** The container or pod of each node, from n1 on. */
    public static final Parameter<List<String>> CONTAINERS = new Parameter<>(
                    "containers",
                    "",
                    "be names with blanks between",
                    given -> Stream.of(given.getOrDefault("containers", "").split("[\\s,]+"))
                            .filter(name -> !name.isEmpty())
                            .toList())
            .means("These are the containers or pods of the nodes, in order. The target's replaces `{container}`.");

    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.COMMANDS,
                    ByCommand::new,
                    INJECT,
                    HEAL,
                    EVIDENCE,
                    TIMEOUT,
                    Parameters.WHERE,
                    Parameters.REHEARSAL,
                    CONTAINERS)
            .needs(Capability.COMMANDS)
            .traits(FaultTrait.RUNS_COMMAND)
            .notDrawn("needs commands of yours, in a scenario file")
            .says("Your own commands inject a fault and heal it.", """
                    sh runs each command on this machine, once per target, and the output goes to the run's \
                    commands/. After the timeout, Minos kills the command, but not its background processes.
                    inject may block until its fault ends, and has no timeout once the evidence shows. heal then runs \
                    while inject still does, and again after inject has returned or Minos has terminated it.
                    {node}, {host}, {port}, {pid} and {data} describe the target. Minos quotes them for sh, but not \
                    for a second shell, such as that of ssh. {container} is the target's name in containers, which \
                    lists the nodes' containers or pods in order.
                    With where: host, the commands run on the target's host, which runs heal itself if it loses \
                    contact with Minos. heal must then be idempotent, and inject should take less than 30 s.
                    heal also runs if inject fails or Minos is killed. Minos tries it three times, then prints NOT \
                    HEALED and ends the load, and tries once more. If evidence still succeeds 10 s after a heal, \
                    Minos prints "may not be healed" and ends the load.
                    In a rehearsal of an experiment on nodes that Minos starts, the kind in rehearsal stands in for \
                    the commands, unless it is as-written or inject has {pid} or {data}.
                    Evidence: the command evidence fails before inject, and succeeds within 10 s after it. Without \
                    that command, the node must exit, stop responding or lose its leadership before another fault \
                    overlaps. The command must keep succeeding, or the node stay silent, for as long as the fault \
                    should last, unless the node's process has ended.
                    """);

    private static final Logger log = LoggerFactory.getLogger(ByCommand.class);
    private static final Duration GONE_WITHIN = Duration.ofSeconds(10);
    private static final String PID = "pid";
    private static final String DATA = "data";

    private final Injection injection;
    private final Map<String, String> parameters;
    private final Capabilities cluster;
    private final List<CommandTarget> hit = new CopyOnWriteArrayList<>();
    /** Its lock is held while an inject command is started and during a heal, so that no heal misses an inject. */
    private final List<CommandTarget> unhealed = new ArrayList<>();

    private volatile boolean ending;
    private final Thread atShutdown = new Thread(this::healAtShutdown, "heal-at-shutdown");

    private ByCommand(Injection injection) {
        this.injection = injection;
        this.parameters = injection.parameters();
        this.cluster = injection.cluster();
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
        Placeholders.unknown(line, List.of("node", "host", "port", "container", PID, DATA))
                .ifPresent(unknown -> {
                    throw new IllegalArgumentException(name + " cannot have {" + unknown
                            + "}; there are {node}, {host}, {port}, {container}, {pid}, {data}, and ${" + unknown
                            + "} is the shell's");
                });
        return line;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Runtime.getRuntime()
                .addShutdownHook(atShutdown); // refused when the JVM goes down already: then nothing more is broken
        Attempts attempts = new Attempts();
        for (String node : injection.targets()) {
            attempts.attempt(() -> start(node).awaitEffect(seen));
        }
        if (!Thread.currentThread().isInterrupted()) observe(seen);
        attempts.finish();
    }

    private CommandTarget start(String node) throws IOException {
        Host host =
                Parameters.WHERE.in(parameters).equals("host") ? cluster.nodes().machine(node) : Host.HERE;
        var lines = new CommandTarget.Lines(
                host,
                filled(INJECT, node),
                filled(HEAL, node),
                filled(EVIDENCE, node),
                TIMEOUT.in(parameters),
                Placeholders.has(HEAL.in(parameters), PID) ? cluster.pid(node) : OptionalLong.empty());
        CommandTarget.Before before = CommandTarget.before(injection, node, lines);
        synchronized (unhealed) {
            if (ending || Thread.currentThread().isInterrupted()) {
                throw new IOException("Minos ends, and breaks nothing more");
            }
            var target = new CommandTarget(injection, node, lines, before);
            unhealed.add(target);
            hit.add(target);
            return target;
        }
    }

    @Override
    public void observe(Consumer<Evidence> seen) {
        hit.forEach(target -> target.observe(seen));
    }

    private String filled(Parameter<String> command, String node) throws IOException {
        String line = command.in(parameters);
        Map<String, List<String>> values = new HashMap<>(
                Map.of("node", List.of(node), "host", List.of(cluster.nodes().host(node))));
        if (Placeholders.has(line, "port")) {
            values.put(
                    "port",
                    List.of(Integer.toString(cluster.nodes()
                            .port(node)
                            .orElseThrow(() -> new IOException(node + " has no port to put in place of {port}")))));
        }
        if (Placeholders.has(line, "container")) {
            List<String> named = CONTAINERS.in(parameters);
            values.put(
                    "container",
                    List.of(IntStream.range(0, named.size())
                            .filter(i -> node.equals("n" + (i + 1)))
                            .mapToObj(named::get)
                            .findFirst()
                            .orElseThrow(() -> new IOException("the parameter containers has no name for " + node))));
        }
        if (Placeholders.has(line, PID)) {
            long pid = cluster.pid(node)
                    .orElseThrow(
                            () -> new IOException("Minos knows no process of " + node + " to put in place of {pid}"));
            values.put(PID, List.of(Long.toString(pid)));
        }
        if (Placeholders.has(line, DATA)) {
            DataFiles files = cluster.find(DataFiles.class)
                    .orElseThrow(() ->
                            new IOException("Minos knows no data directory of " + node + " to put in place of {data}"));
            values.put(DATA, List.of(files.data(node).toAbsolutePath().toString()));
        }
        return Placeholders.filledScript(line, values);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        new Attempts().attempt(() -> observe(seen)); // Whatever goes wrong with it, the node has to be healed.
        hit.forEach(target -> target.conclude(seen));
        healAll(seen);
    }

    /** Every node gets its heal command before Minos waits for any inject command that still runs. */
    private void healAll(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        synchronized (unhealed) {
            unhealed.forEach(target -> target.beginHeal(seen));
            List<CommandTarget> injecting =
                    unhealed.stream().filter(CommandTarget::isInjecting).toList();
            for (CommandTarget target : List.copyOf(unhealed)) {
                attempts.attempt(
                        injecting.contains(target) ? () -> target.healDuringInject(seen) : () -> heal(target, seen));
            }
            attempts.attempt(() -> Attempts.together(injecting, target -> target.endInject(() -> ending)));
            injecting.forEach(target -> attempts.attempt(() -> heal(target, seen)));
        }
        attempts.finish();
        try {
            Runtime.getRuntime().removeShutdownHook(atShutdown);
        } catch (IllegalStateException e) {
            // it runs now, and finds nothing left to do
        }
    }

    private void heal(CommandTarget target, Consumer<Evidence> seen) throws IOException {
        target.heal(seen);
        unhealed.remove(target);
    }

    /** A heal command can succeed and heal nothing. */
    @Override
    public List<Evidence> doubtsAboutHeal(boolean waits) {
        long endNanos = System.nanoTime()
                + (waits
                        ? Math.min(GONE_WITHIN.toNanos(), TIMEOUT.in(parameters).toNanos())
                        : 0);
        return hit.stream()
                .flatMap(target -> target.doubtAboutHeal(endNanos).stream())
                .toList();
    }

    @Override
    public boolean lingers() {
        return hit.stream().anyMatch(CommandTarget::lingers);
    }

    @Override
    public List<String> remedies() {
        synchronized (unhealed) {
            return unhealed.stream().map(CommandTarget::remedy).toList();
        }
    }

    @Override
    public boolean outlivesMinos() {
        return true;
    }

    @Override
    public void healAtExit(Consumer<Evidence> seen) throws IOException {
        ending = true;
        healAll(seen);
    }

    private void healAtShutdown() {
        try {
            healAtExit(seen -> {});
        } catch (IOException e) {
            log.error("{} is not healed: {}", injection.id(), e.getMessage());
        }
    }
}
