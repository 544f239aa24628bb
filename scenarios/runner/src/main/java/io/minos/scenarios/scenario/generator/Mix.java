package io.minos.scenarios.scenario.generator;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Several generators side by side, each drawn as often as its share says. */
public record Mix(List<Part> parts) implements Generator {
    /**
     * @param prefix by which this part's operations are recognised; no part's is the beginning of another's
     * @param share relative to those of the others
     */
    public record Part(String prefix, int share, Generator generator) {
        public Part {
            if (share < 1) {
                throw new IllegalArgumentException("a share must be positive: " + share);
            }
        }

        Part with(Generator next) {
            return new Part(prefix, share, next);
        }
    }

    public Mix {
        parts = List.copyOf(parts);
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("a mix needs parts");
        }
    }

    @Override
    public Step next(RandomGenerator random) {
        return next(random, 0);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        return next(random, nowNanos, 0).orElseThrow();
    }

    /** If the part that is drawn has no step for this client, the following parts are asked. */
    @Override
    public Optional<Step> next(RandomGenerator random, long nowNanos, int client) {
        int shares = 0;
        for (Part part : parts) {
            shares += part.share();
        }
        int ticket = random.nextInt(shares);
        int index = 0;
        while (ticket >= parts.get(index).share()) {
            ticket -= parts.get(index).share();
            index++;
        }
        for (int tried = 0; tried < parts.size(); tried++) {
            int part = (index + tried) % parts.size();
            Optional<Step> step = parts.get(part).generator().next(random, nowNanos, client);
            if (step.isPresent()) {
                return Optional.of(new Step(step.get().operation(), with(part, step.get().next())));
            }
        }
        return Optional.empty();
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        if (operation.asked() instanceof LeaseAction || operation.asked() instanceof LockAction
                || operation.asked() instanceof Action.Compact) {
            return observedByAll(operation, outcome);
        }
        String key = operation.asked().firstKey();
        for (int i = 0; i < parts.size(); i++) {
            if (key.startsWith(parts.get(i).prefix()) || parts.get(i).generator().claims(operation)) {
                return with(i, parts.get(i).generator().observe(operation, outcome));
            }
        }
        return this;
    }

    @Override
    public List<Audit> audits(Predicate<Operation> supported) {
        return parts.stream().flatMap(part -> part.generator().audits(supported).stream()).toList();
    }

    /** Most of these name no key, but a lease, and whose it is the part knows. */
    private Mix observedByAll(Operation operation, Outcome<Answer> outcome) {
        return new Mix(parts.stream().map(part -> part.with(part.generator().observe(operation, outcome))).toList());
    }

    @Override
    public Mix withShares(Map<String, Integer> shares) {
        return new Mix(parts.stream().map(part ->
                new Part(part.prefix(), shares.getOrDefault(part.prefix(), part.share()), part.generator())).toList());
    }

    private Mix with(int index, Generator next) {
        List<Part> changed = new ArrayList<>(parts);
        changed.set(index, parts.get(index).with(next));
        return new Mix(changed);
    }
}
