package io.minos.nemesis.etcd;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.trigger.LogWatch;
import io.minos.nemesis.process.Gofail;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The targets do at one place in their program what a term of gofail says: they sleep there, fail or panic. A node that ends of it is started again to heal. */
public final class Failpoint implements Fault {
    private static final Parameter<String> NAME = required(
                    "name", "\\*|[A-Za-z_]\\w*", "a failpoint of the store's", "raftBeforeSave")
            .means("The fault activates this gofail failpoint, or a random one for `*`.");
    private static final Parameter<String> TERM = required("term", ".+", "what happens there", "sleep(\"300ms\")")
            .means("The failpoint does this, such as `panic` or `sleep(\"300ms\")`.");
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.PROCESS,
                    it -> new Failpoint(
                            it.cluster(),
                            it.targets(),
                            NAME.in(it.parameters()),
                            TERM.in(it.parameters()),
                            it.random()),
                    NAME,
                    TERM)
            .needs(Capability.FAILPOINTS)
            .traits(FaultTrait.SETS_FAILPOINT, FaultTrait.STALLS)
            .drawn(Role.OUTAGE
                    .of(8, LEADER, FOLLOWER)
                    .with(dice -> Map.of(
                            "name", "*", "term", dice.oneOf("panic", "panic", "sleep(\"100ms\")", "sleep(\"1s\")"))))
            .says("A failpoint that was compiled into the store sleeps, fails or panics.", """
                    The name is that of a gofail failpoint, such as raftBeforeSave, or "*" for a random one. The term \
                    says what it does, such as panic or sleep("300ms"). A node that exits is restarted.
                    etcd's releases have no failpoints, so it must be built with gofail enabled.
                    Evidence: gofail counts an execution, or the node logs its panic.
                    """);

    /** Most are passed with each write. */
    private static final Duration PASSED_WITHIN = Duration.ofSeconds(5);

    /** gofail also counts {@code off}, {@code print}, and a {@code sleep} whose time it cannot read. */
    private static final Pattern HARMS =
            Pattern.compile("panic|return|break|sleep\\(([1-9]\\d*|\"(?=[^\"]*[1-9])([\\d.]+([nuµm]?s|m|h))+\")\\)");

    private static final Pattern PANIC = Pattern.compile("failpoint panic");

    private final Capabilities cluster;
    private final List<String> targets;
    private final RandomGenerator random;
    private final String term;
    private final Map<String, Gofail> enabled = new LinkedHashMap<>();
    private final Map<String, LogWatch> panics = new LinkedHashMap<>();
    /** By node, why it is not proved yet. */
    private final Map<String, String> doubts = new LinkedHashMap<>();

    private final Set<String> proved = new LinkedHashSet<>();
    /** It is {@code *} until one has been drawn. */
    private String name;

    Failpoint(Capabilities cluster, List<String> targets, String name, String term, RandomGenerator random) {
        this.random = random;
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
        this.name = name;
        this.term = term;
    }

    private static Parameter<String> required(String parameter, String form, String what, String example) {
        return new Parameter<>(parameter, "", "be " + what, example, given -> {
            String text = given.getOrDefault(parameter, "").strip();
            if (!text.matches(form)) {
                throw new IllegalArgumentException("failpoint needs " + parameter + ", " + what + ", such as " + example
                        + (text.isEmpty() ? "" : ", not: " + text));
            }
            return text;
        });
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        if (!HARMS.matcher(term).find()) {
            seen.accept(Evidence.against(
                    "failpoint",
                    "the term " + term
                            + " does nothing to the store; use panic, return, or a sleep such as sleep(\"300ms\")"));
            return;
        }
        Attempts attempts = new Attempts();
        for (String node : targets) {
            attempts.attempt(() -> enable(node));
        }
        Deadline.await(PASSED_WITHIN, () -> {
            observe(seen);
            return proved.containsAll(enabled.keySet());
        });
        attempts.finish();
    }

    private void enable(String node) throws IOException {
        var failpoints = new Gofail(cluster.get(Operators.class).failpoints(node));
        if (name.equals("*")) {
            List<String> names = failpoints.names();
            if (names.isEmpty()) {
                throw new IOException(node + " lists no failpoints at " + failpoints.uri());
            }
            name = names.get(random.nextInt(names.size()));
        }
        panics.put(node, new LogWatch(cluster, node, PANIC));
        doubts.put(node, "does not report whether it reached " + name);
        try {
            failpoints.enable(name, term);
        } catch (IOException e) {
            throw new IOException(
                    node + ": " + e.getMessage() + "; a store has failpoints at " + failpoints.uri()
                            + " if it was built with gofail",
                    e);
        }
        enabled.put(node, failpoints);
    }

    @Override
    public void observe(Consumer<Evidence> seen) {
        enabled.forEach((node, failpoints) -> {
            if (!proved.contains(node)) {
                String passed = passed(node, failpoints);
                if (!passed.isEmpty()) {
                    proved.add(node);
                    seen.accept(Evidence.proof("failpoint", node + " " + passed));
                }
            }
        });
    }

    /** Empty: it was not, as far as can be told. */
    private String passed(String node, Gofail failpoints) {
        if (panics.get(node).look().isPresent()) {
            return "panicked at " + name;
        }
        if (cluster.pid(node).isEmpty()) {
            doubts.put(node, "has ended, and its log has no panic of " + name);
            return "";
        }
        try {
            OptionalInt count = failpoints.count(name);
            doubts.put(
                    node,
                    count.isPresent()
                            ? "never came by " + name
                            : "answers without a count of " + name
                                    + ", so nothing shows that it was reached; build it with a gofail that counts, such as 0.2");
            return count.orElse(0) > 0 ? "came by " + name + ", count " + count.getAsInt() : "";
        } catch (IOException e) {
            return ""; // it may be about to end
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        observe(seen);
        Attempts.each(enabled.entrySet(), node -> {
            disable(node.getKey(), node.getValue(), seen);
            enabled.remove(node.getKey());
        });
    }

    private void disable(String node, Gofail failpoints, Consumer<Evidence> seen) throws IOException {
        if (proved.add(node)) {
            seen.accept(Evidence.against("failpoint", node + " " + doubts.get(node)));
        }
        if (cluster.pid(node).isEmpty()) {
            cluster.processes().start(node);
            seen.accept(Evidence.note("process", node + " was started again"));
        } else {
            failpoints.disable(name);
        }
    }
}
