package io.minos.checker.measure.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.FactJson;
import io.minos.checker.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What became of the arrivals of an open-loop load. The runner writes it into the note {@code rate}.
 *
 * @param requests the first attempts in the history
 * @param limit how many requests could be open at a time
 * @param openMax how many were
 * @param unsent the attempts that failed because no client was free
 * @param skipped about how many arrivals Minos was too late for; they are not in the history
 * @param lateMillisMax how far Minos fell behind its schedule
 */
public record ArrivalAccount(
        long requests, long retries, int limit, int openMax, long unsent, long skipped, long lateMillisMax) {
    /** The field of the note, and the fact of a run, that holds this record. */
    public static final String FACT = "arrivalAccount";
    /** The error of an attempt for which no client was free. */
    public static final String NO_FREE_CLIENT = "no-free-client";
    /** Shorter delays come with every start of a JVM. The history still has them, as stalls. */
    public static final long LATE_MILLIS_MIN = 100;

    public void writeTo(ObjectNode rate) {
        rate.set(FACT, FactJson.MAPPER.valueToTree(this));
    }

    /** Copies a history's account, if it has one, into the facts of its run. */
    public static void copy(History history, Map<String, Object> run) {
        history.notes(F.RATE).stream()
                .map(Event::value)
                .filter(rate -> rate != null && rate.path(FACT).isObject())
                .findFirst()
                .ifPresent(rate -> run.put(FACT, FactJson.MAPPER.convertValue(rate.get(FACT), Map.class)));
    }

    /** Returns the {@link #shortfalls} of the account in the facts of a run; none if they have no valid account. */
    public static List<String> shortfallsIn(Map<String, Object> run) {
        try {
            return run.get(FACT) == null
                    ? List.of()
                    : FactJson.MAPPER
                            .convertValue(run.get(FACT), ArrivalAccount.class)
                            .shortfalls();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Returns a sentence for each way in which the store got less than the schedule planned. */
    public List<String> shortfalls() {
        List<String> sentences = new ArrayList<>();
        if (unsent > 0) {
            sentences.add("The load reached its limit of " + count(limit, "open request") + " (concurrency), so "
                    + count(unsent, "attempt") + " failed without being sent.");
        }
        if (lateMillisMax >= LATE_MILLIS_MIN) {
            sentences.add(String.format(Locale.ROOT, "Minos fell behind its schedule by up to %,d ms", lateMillisMax)
                    + (skipped == 0 ? "." : ", and skipped about " + count(skipped, "arrival") + "."));
        }
        return sentences;
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
