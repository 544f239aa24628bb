package io.minos.checker.definitions;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.txn.ConsistencyModel;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A guarantee as its definition states it: what a read must see, and which order the commits respect. */
record LevelRow(Rule rule, Respects respects) {
    /** From {@link #ATOMIC} on, a transaction also must see those that precede it in the respected order. */
    enum Rule {
        UNCOMMITTED,
        COMMITTED,
        CURSOR,
        MONOTONIC,
        EVENTUAL,
        OWN_WRITES,
        ATOMIC,
        UPDATE_ATOMIC,
        CAUSAL,
        PARALLEL,
        PREFIX,
        SNAPSHOT,
        SERIAL
    }

    enum Respects {
        NOTHING,
        SESSIONS,
        REAL_TIME
    }

    static final LevelRow STRICT = new LevelRow(Rule.SERIAL, Respects.REAL_TIME);

    static LevelRow of(Reads reads) {
        return switch (reads) {
            case LINEARIZABLE -> STRICT;
            case SEQUENTIAL -> new LevelRow(Rule.SERIAL, Respects.SESSIONS);
            case READ_YOUR_WRITES -> new LevelRow(Rule.OWN_WRITES, Respects.NOTHING);
            case EVENTUAL -> new LevelRow(Rule.EVENTUAL, Respects.NOTHING);
        };
    }

    static LevelRow of(ConsistencyModel model) {
        return named(model.toString());
    }

    static LevelRow named(String name) {
        Respects respects = name.startsWith("strong-session-") || name.equals("causal")
                ? Respects.SESSIONS
                : name.startsWith("strong-") || name.startsWith("strict-") ? Respects.REAL_TIME : Respects.NOTHING;
        return new LevelRow(
                switch (name.replaceFirst("strong-session-|strong-|strict-", "")) {
                    case "read-uncommitted" -> Rule.UNCOMMITTED;
                    case "read-committed" -> Rule.COMMITTED;
                    case "cursor-stability" -> Rule.CURSOR;
                    case "monotonic-atomic-view" -> Rule.MONOTONIC;
                    case "read-atomic" -> Rule.ATOMIC;
                    case "update-atomic" -> Rule.UPDATE_ATOMIC;
                    case "causal", "causal-cerone" -> Rule.CAUSAL;
                    case "parallel-snapshot-isolation", "consistent-view" -> Rule.PARALLEL;
                    case "prefix" -> Rule.PREFIX;
                    case "snapshot-isolation" -> Rule.SNAPSHOT;
                    case "repeatable-read", "serializable" -> Rule.SERIAL;
                    default ->
                        throw new AssertionError("The level " + name + " has no definition; add it to LevelRow.");
                },
                respects);
    }

    /** Returns a row for transactions that differs a little from this one. */
    LevelRow neighbour(SplittableRandom random) {
        LevelRow other = this;
        List<Rule> rules = Stream.of(Rule.values())
                .filter(any -> !new LevelRow(any, respects).isOfEachKey())
                .toList();
        while (other.equals(this)) {
            int index = Math.max(0, Math.min(rules.size() - 1, rules.indexOf(rule) + random.nextInt(-2, 3)));
            other = random.nextInt(4) > 0
                    ? new LevelRow(rules.get(index), respects)
                    : new LevelRow(rule, Respects.values()[random.nextInt(Respects.values().length)]);
        }
        return other;
    }

    boolean isAtLeast(Rule other) {
        return rule.compareTo(other) >= 0;
    }

    boolean isOfEachKey() {
        return rule == Rule.EVENTUAL || rule == Rule.OWN_WRITES;
    }

    boolean isTransitive() {
        return rule == Rule.CAUSAL || rule == Rule.PARALLEL;
    }

    /** Returns whether the first transaction must commit before the second. */
    boolean orders(SmallTxn first, SmallTxn second) {
        if (!first.ok() || first.end() > second.start()) return false;
        boolean session = first.process() == second.process();
        if (isOfEachKey()) {
            return session
                    && first.steps().get(0).key() == second.steps().get(0).key()
                    && (second.writes() || (rule == Rule.OWN_WRITES && first.writes()));
        }
        return respects == Respects.REAL_TIME || (respects == Respects.SESSIONS && session);
    }
}
