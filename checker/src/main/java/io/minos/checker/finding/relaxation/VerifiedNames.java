package io.minos.checker.finding.relaxation;

import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which relaxations may name the violations of a run. An explanation alone gives no name, because it also has
 * the relaxations that a search has merely failed to do without.
 */
final class VerifiedNames {
    private final WeakerGuarantee explanation;
    private final Collection<ObjectHistory> objects;
    private final Map<ObjectHistory, List<String>> byObject = new IdentityHashMap<>();
    private final Map<String, Boolean> neededByRun = new HashMap<>();
    private final Map<String, Boolean> beyondStaleReads = new HashMap<>();

    /**
     * @param objects those that the explanation makes legal
     * @param showsRepetition whether revisions show a write twice, which the values alone need not
     */
    VerifiedNames(WeakerGuarantee explanation, Collection<ObjectHistory> objects, boolean showsRepetition) {
        this.explanation = explanation;
        this.objects = objects;
        // These two say no more than that a response which changes nothing is wrong.
        beyondStaleReads.put(Relaxation.STALE_READ.text, true);
        beyondStaleReads.put(Relaxation.WRONG_REFUSAL.text, true);
        // This says less than a stale read does, since it takes back only what was never acknowledged.
        beyondStaleReads.put(Relaxation.DIRTY_READ.text, true);
        if (showsRepetition) beyondStaleReads.put(Relaxation.REPEATED_WRITE.text, true);
    }

    /** Returns each step with which the verifier has accepted an order, and without which there provably is none. */
    List<String> of(ObjectHistory object) {
        return byObject.computeIfAbsent(object, absent -> {
            WeakerGuarantee needed = object.neededOf(explanation);
            return object.verifiedSteps(needed).stream()
                    .sorted()
                    .filter(needed.names()::contains)
                    .filter(name ->
                            object.violates(needed.without(name)) && isNeededByRun(name) && isBeyondStaleReads(name))
                    .toList();
        });
    }

    /** A relaxation that only a failed search has added would otherwise name objects that the others explain too. */
    private boolean isNeededByRun(String name) {
        return neededByRun.computeIfAbsent(
                name, absent -> objects.stream().anyMatch(object -> object.violates(explanation.without(name))));
    }

    /**
     * A repeated or a lost write can imitate a stale or a dirty read, so some object must show that it is none. In a sum, a
     * repeated write can imitate a failed one that took effect too.
     */
    private boolean isBeyondStaleReads(String name) {
        return beyondStaleReads.computeIfAbsent(
                name,
                absent -> objects.stream().anyMatch(object -> {
                    WeakerGuarantee needed = object.neededOf(explanation);
                    WeakerGuarantee rival = needed.without(name)
                            .with(Relaxation.STALE_READ, WeakerGuarantee.ALWAYS)
                            .with(Relaxation.DIRTY_READ, WeakerGuarantee.ALWAYS);
                    return needed.names().contains(name)
                            && object.withEachFinalState().stream().allMatch(one -> one.violates(rival))
                            && (!name.equals(Relaxation.REPEATED_WRITE.text)
                                    || object.violates(needed.without(name)
                                            .with(Relaxation.FAILED_WRITE, WeakerGuarantee.ALWAYS)));
                }));
    }

    /**
     * Returns the name of one violation, or {@link Relaxation#NONE}. If its object needs several relaxations, that is
     * the only one that explains this violation by itself. So a sum that is too low is never a duplicate write.
     *
     * @param operations the indices of those that contradict each other
     */
    String of(ObjectHistory object, List<Long> operations) {
        List<String> names = of(object);
        if (object.neededOf(explanation).names().size() > 1 && !names.isEmpty()) {
            ObjectHistory part = object.withResponsesOf(operations);
            names = !part.violates(WeakerGuarantee.STRICT)
                    ? List.of()
                    : names.stream()
                            .filter(name -> part.satisfies(explanation.only(name)))
                            .toList();
        }
        return names.size() == 1 ? names.get(0) : Relaxation.NONE;
    }
}
