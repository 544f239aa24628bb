package io.minos.checker.rule.linear;

import io.minos.checker.verdict.CheckResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a second engine said of the histories of one check. It is stored among the facts of that check's result.
 *
 * @param engine the subject of a sentence, such as "Knossos"
 * @param histories all that the check had, one for each key or object
 * @param judged those that both engines decided; no other counts as an agreement
 * @param disagreements those of the judged ones on which the engines contradict each other
 * @param tooLarge those that the second engine was not given
 * @param failure why the second engine could not go on; empty if it did not fail
 */
public record CrossCheck(
        String engine, long histories, long judged, long disagreements, long tooLarge, String failure) {
    static final String KNOSSOS = "Knossos";

    private static final String ENGINE = "crossCheckEngine";
    private static final String HISTORIES = "crossCheckHistories";
    private static final String JUDGED = "cross-checked";
    private static final String TOO_LARGE = "crossCheckTooLarge";
    private static final String FAILURE = "crossCheckFailure";

    /** The names of the facts, which {@link #sentence} says in words. */
    public static final List<String> FACTS =
            List.of(ENGINE, HISTORIES, JUDGED, ModelCheck.DISAGREEMENTS, TOO_LARGE, FAILURE);

    /** Returns the cross-check of a result, if it had one. */
    public static Optional<CrossCheck> of(CheckResult result) {
        Map<String, Object> facts = result.facts();
        return Optional.ofNullable(facts.get(ENGINE))
                .map(engine -> new CrossCheck(
                        engine.toString(),
                        count(facts, HISTORIES),
                        count(facts, JUDGED),
                        count(facts, ModelCheck.DISAGREEMENTS),
                        count(facts, TOO_LARGE),
                        facts.getOrDefault(FAILURE, "").toString()));
    }

    /** Returns the cross-checks of all results that had one. */
    public static List<CrossCheck> in(List<CheckResult> results) {
        return results.stream().map(CrossCheck::of).flatMap(Optional::stream).toList();
    }

    private static long count(Map<String, Object> facts, String name) {
        return facts.get(name) instanceof Number number ? number.longValue() : 0;
    }

    public Map<String, Object> facts() {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put(ENGINE, engine);
        facts.put(HISTORIES, histories);
        facts.put(JUDGED, judged);
        facts.put(ModelCheck.DISAGREEMENTS, disagreements);
        facts.put(TOO_LARGE, tooLarge);
        if (!failure.isEmpty()) facts.put(FAILURE, failure);
        return facts;
    }

    /** Returns the sum of this cross-check and that of a later segment. */
    public CrossCheck plus(CrossCheck later) {
        return new CrossCheck(
                engine,
                histories + later.histories,
                judged + later.judged,
                disagreements + later.disagreements,
                tooLarge + later.tooLarge,
                failure.isEmpty() ? later.failure : failure);
    }

    public boolean isDisputed() {
        return disagreements > 0;
    }

    /** Returns whether the engine has judged every history that was not too large for it. */
    public boolean isComplete() {
        return judged + tooLarge == histories;
    }

    /** Says how many histories the engine judged, whether it agreed, and what became of the others. */
    public String sentence() {
        String outcome = isDisputed()
                ? " and contradicted Minos on " + disagreements
                : judged == 0 ? "" : " and agreed with Minos" + (judged == 1 ? "" : " on each");
        long undecided = histories - judged - tooLarge;
        return engine + " judged " + judged + " of " + histories + (histories == 1 ? " history" : " histories")
                + outcome
                + (tooLarge == 0 ? "" : "; " + were(tooLarge) + " too large")
                + (undecided == 0 || !failure.isEmpty() ? "" : "; " + were(undecided) + " not decided in time")
                + "." + (failure.isEmpty() ? "" : " " + failure);
    }

    private static String were(long count) {
        return count + (count == 1 ? " was" : " were");
    }
}
