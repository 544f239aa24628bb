package io.minos.scenarios.cluster.maelstrom;

import io.minos.nemesis.cluster.Messages;
import io.minos.nemesis.network.Way;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/** The faults that are in force on the links of a {@link Network}. Thread-safe. */
final class LinkRules implements Messages {
    /** What the faults make of one message: how often it arrives, and how much later. */
    record Fate(int copies, long delayNanos) {
        static final Fate UNTOUCHED = new Fate(1, 0);
        static final Fate DROPPED = new Fate(0, 0);
    }

    private final class Applied implements Rule {
        private final Effect effect;
        private final Set<Way> ways;
        private final LongAdder hits = new LongAdder();

        Applied(Effect effect, Collection<Way> ways) {
            this.effect = effect;
            this.ways = Set.copyOf(ways);
        }

        @Override
        public long hits() {
            return hits.sum();
        }

        @Override
        public void lift() {
            inForce.remove(this);
        }
    }

    private final List<Applied> inForce = new CopyOnWriteArrayList<>();
    private final DoubleSupplier chance;

    /** @param chance draws numbers from 0 to below 1, on any thread */
    LinkRules(DoubleSupplier chance) {
        this.chance = chance;
    }

    @Override
    public Rule apply(Effect effect, Collection<Way> ways) {
        var rule = new Applied(effect, ways);
        inForce.add(rule);
        return rule;
    }

    /** A message that one fault drops is no evidence for another that would have delayed or duplicated it. */
    Fate fateOn(Way way) {
        List<Applied> hitting = inForce.stream()
                .filter(rule -> rule.ways.contains(way) && chance.getAsDouble() < rule.effect.rate())
                .toList();
        List<Applied> dropping =
                hitting.stream().filter(rule -> rule.effect.copies() == 0).toList();
        if (!dropping.isEmpty()) {
            dropping.forEach(rule -> rule.hits.increment());
            return Fate.DROPPED;
        }
        int copies = 1;
        long delayNanos = 0;
        for (Applied rule : hitting) {
            rule.hits.increment();
            copies = Math.max(copies, rule.effect.copies());
            delayNanos += rule.effect.delay().toNanos()
                    + (long) ((2 * chance.getAsDouble() - 1)
                            * rule.effect.jitter().toNanos());
        }
        return new Fate(copies, delayNanos);
    }
}
