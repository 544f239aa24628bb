package io.minos.scenarios.scenario.shape;

import io.minos.checker.check.facts.Leases;
import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.rule.lease.LockWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.draw.RequestScript;
import io.minos.checker.workload.shape.draw.ScriptDraw;
import io.minos.checker.workload.shape.draw.ShapedPrefix;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.generator.Audit;
import io.minos.scenarios.scenario.generator.Generator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Puts {@link RequestScript}s among the requests of another generator. A workload earns its scripts with its own
 * requests, so they follow its share. A script that has begun goes first, so that it ends before its leases do.
 *
 * @param sources and {@code running} are shared by all states of this generator
 */
public record ScriptedGenerator(Generator inner, List<Source> sources, List<Playback> running) implements Generator {
    private static final int RUNNING_MAX = 64;
    /** So many of a workload's requests on keys earn one request of a script. */
    private static final int PRICE = 2;

    private static final int PRICE_OF_WATCHED_WRITES = 15;

    /** The scripts of one workload. */
    static final class Source {
        private final String prefix;
        private final int price;
        private final Supplier<List<RequestScript>> rounds;
        private final Deque<RequestScript> round = new ArrayDeque<>();
        private int earned;

        Source(String prefix, int price, Supplier<List<RequestScript>> rounds) {
            this.prefix = prefix;
            this.price = price;
            this.rounds = rounds;
        }

        Optional<RequestScript> after(Action request) {
            if (!request.firstKey().startsWith(prefix) || ++earned < price) return Optional.empty();
            if (round.isEmpty()) round.addAll(rounds.get());
            Optional<RequestScript> next = Optional.ofNullable(round.poll());
            earned -= price * next.map(script -> script.requests().size()).orElse(1);
            return next;
        }
    }

    /** A script that has begun. */
    static final class Playback {
        private final RequestScript script;
        private int sent;
        private @Nullable Action pending;
        private @Nullable Long pausedNanos;

        Playback(RequestScript script) {
            this.script = script;
        }

        Optional<Action> next(long nowNanos) {
            if (pending != null) return Optional.empty();
            if (sent == script.first().size()) {
                if (pausedNanos == null) pausedNanos = nowNanos;
                if (nowNanos - pausedNanos < script.pause().toNanos()) return Optional.empty();
            }
            pending = script.requests().get(sent++);
            return Optional.of(pending);
        }

        /** The rest of a script presumes that its leases were granted, and that it knows who holds its locks. */
        boolean endsWith(Outcome<Answer> outcome) {
            boolean lost = (pending instanceof LeaseAction.Grant || pending instanceof LockAction)
                    && outcome.problem()
                            .filter(error -> !error.name().equals(Leases.NO_LEASE))
                            .isPresent();
            pending = null;
            return lost || sent == script.requests().size();
        }
    }

    public static Generator around(Generator inner, Scenario scenario, Shapes accepted, RandomGenerator random) {
        Shapes shapes = RunShapes.of(scenario, accepted);
        if (RunShapes.withScripts(Shapes.NONE, scenario).and(shapes).equals(Shapes.NONE)) return inner;
        var draw = new ScriptDraw(shapes, random);
        List<Source> sources = new ArrayList<>();
        scenario.workloads(LeaseWorkload.class)
                .forEach(leases -> sources.add(
                        new Source(leases.prefix(), PRICE, () -> draw.ofLeases(leases.prefix(), leases.ttlSeconds()))));
        scenario.workloads(LockWorkload.class)
                .forEach(locks -> sources.add(
                        new Source(locks.prefix(), PRICE, () -> draw.ofLocks(locks.prefix(), locks.ttlSeconds()))));
        watched(scenario, accepted)
                .ifPresent(prefix -> sources.add(new Source(
                        new RegisterWorkload().prefix(), PRICE_OF_WATCHED_WRITES, () -> draw.ofWatches(prefix))));
        return new ScriptedGenerator(inner, sources, new ArrayList<>());
    }

    /** Returns the prefix below which scripts write, for a watch of its own. */
    public static Optional<ShapedPrefix> watched(Scenario scenario, Shapes accepted) {
        Shapes shapes = RunShapes.of(scenario, accepted);
        return shapes.has(Shape.PREFIXES) && RunShapes.watchesRegisters(scenario)
                ? Optional.of(ShapedPrefix.below(new RegisterWorkload().prefix(), shapes))
                : Optional.empty();
    }

    @Override
    public Step next(RandomGenerator random) {
        return next(random, 0, 0).orElseThrow();
    }

    @Override
    public Optional<Step> next(RandomGenerator random, long nowNanos, int client) {
        for (Playback playback : running) {
            Optional<Action> request = playback.next(nowNanos);
            if (request.isPresent()) return Optional.of(new Step(request.get(), this));
        }
        return inner.next(random, nowNanos, client).map(step -> new Step(step.operation(), with(step.next())));
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        Action request = operation.asked();
        for (int i = 0; i < running.size(); i++) {
            if (!request.equals(running.get(i).pending)) continue;
            if (running.get(i).endsWith(outcome)) running.remove(i);
            return this;
        }
        // Only responses earn scripts, so that an outage does not use up a round.
        if (outcome.success().isPresent() && running.size() < RUNNING_MAX) {
            sources.forEach(source -> source.after(request).map(Playback::new).ifPresent(running::add));
        }
        return with(inner.observe(operation, outcome));
    }

    @Override
    public Generator withShares(Map<String, Integer> shares) {
        return with(inner.withShares(shares));
    }

    @Override
    public List<Audit> audits(Predicate<Operation> supported) {
        return inner.audits(supported);
    }

    private Generator with(Generator next) {
        return new ScriptedGenerator(next, sources, running);
    }
}
