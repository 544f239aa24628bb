package io.minos.checker.rule.set;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.workload.OperationGenerator;
import java.util.random.RandomGenerator;

/**
 * Adds elements, each a key of its own written once, and now and then asks for the whole set. A set retires after a number of
 * elements, so that asking stays cheap.
 *
 * @param prefix of all its keys; a set's keys are {@code prefix}, its number, a slash and the element's number
 * @param elementsPerSet after which a set retires
 * @param added elements in all sets so far
 */
public record SetGenerator(String prefix, int elementsPerSet, long added) implements OperationGenerator {
    private static final int MEMBERS_PERCENT = 12;

    public SetGenerator {
        if (elementsPerSet < 1) {
            throw new IllegalArgumentException("elementsPerSet must be positive: " + elementsPerSet);
        }
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        String set = prefix + added / elementsPerSet + "/";
        if (random.nextInt(100) < MEMBERS_PERCENT) {
            return new Step(F.MEMBERS, new Action.Range(set), this);
        }
        return new Step(
                F.ADD, new Action.Write(set + added, "e" + added), new SetGenerator(prefix, elementsPerSet, added + 1));
    }
}
