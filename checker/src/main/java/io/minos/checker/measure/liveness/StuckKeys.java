package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds a key that never answers again, such as one whose lock a vanished client still holds. After the final reads,
 * the runner repeats the requests that were left without a response. A repeated write would break the other checks'
 * rule that values are unique, so the history has only a note of them.
 */
public final class StuckKeys implements Check {
    public static final String NOTE = "repeated-requests";
    /** The field of the run event. */
    static final String BOUND = "releaseWithinMillis";

    private static final String GUARANTEE = "The keys of a request whose client has vanished answer again.";
    public static final AnomalyKind STUCK =
            new AnomalyKind("stuck-key", "Stuck key", "a key never answers again", GUARANTEE);
    private static final int ATTEMPTS_MIN = 3;

    @Override
    public String name() {
        return "stuck-keys";
    }

    @Override
    public boolean concerns(History history) {
        return history.run().has(BOUND) && !RunHeader.isCrashState(history);
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), GUARANTEE, history);
        long vanished =
                history.operations().stream().filter(StuckKeys::hasVanished).count();
        JsonNode note = history.notes(NOTE).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(MissingNode.getInstance());
        if (note.isMissingNode()) {
            ruling.doubt("the run ended before its unanswered requests were repeated");
        } else if (note.has("stuck")) {
            judge(note.get("stuck"), history, ruling);
        }
        ruling.fact("vanished", vanished);
        return ruling.result(
                (vanished == 0 ? "no client could be made to vanish" : Quantity.of(vanished, "client") + " vanished")
                        + " in mid-request; "
                        + Quantity.of(note.path("answered").asLong(), "unanswered request")
                        + " got a response when repeated");
    }

    private static void judge(JsonNode stuck, History history, Ruling ruling) {
        String key = stuck.path("key").asText();
        String f = stuck.path("f").asText();
        long millis = stuck.path("millis").asLong();
        int attempts = stuck.path("attempts").asInt();
        String what = "a " + f + " request on " + key + " failed " + Quantity.of(attempts, "time") + " in "
                + millis / 1_000 + " s (last error: " + stuck.path("error").asText() + ")";
        if (millis < history.run().path(BOUND).asLong()
                || attempts < ATTEMPTS_MIN
                || EventIndex.of(history).allHealedNanos() == Long.MAX_VALUE
                || history.operations().stream()
                        .noneMatch(one -> one.ok() && one.f().equals(f))) {
            ruling.doubt(what + ", but the store did not serve other such requests for long enough to blame the key");
            return;
        }
        List<Operation> unanswered = history.operations().stream()
                .filter(one -> !one.ok() && one.effects().keys().contains(key))
                .toList();
        Stream<Operation> shown = Stream.of(unanswered.stream().filter(StuckKeys::hasVanished), unanswered.stream())
                .flatMap(some -> some.reduce((earlier, later) -> later).stream())
                .distinct();
        ruling.anomaly(
                STUCK,
                "With all faults healed and all other clients gone, " + what
                        + ", while the same nodes accepted writes of another key.",
                key,
                shown.toArray(Operation[]::new));
    }

    private static boolean hasVanished(Operation operation) {
        return VanishingWorkload.ERROR.equals(operation.error());
    }
}
