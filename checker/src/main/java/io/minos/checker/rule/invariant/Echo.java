package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import io.minos.checker.workload.Promise;
import java.util.List;

/** Whoever is told something is answered the same. */
final class Echo implements Promise {
    private final List<Recorded> answered;

    Echo(Recording recording) {
        answered = recording.each(operation -> {
            Words.only(operation, "echo");
            return operation.ok() ? operation : null;
        });
    }

    @Override
    public String judge(Ruling ruling) {
        for (Recorded one : answered) {
            if (one.asked().equals(Datum.NIL)) {
                ruling.doubt("the history does not record the request");
            } else if (!echoes(one)) {
                ruling.anomaly(
                        "other",
                        "#" + one.index() + " said " + one.asked() + " and was answered " + one.answered() + ".",
                        null,
                        List.of(one.index()),
                        List.of());
            }
        }
        ruling.proved();
        if (answered.isEmpty()) ruling.doubt("nothing was answered");
        return Quantity.of(answered.size(), "answer") + ", each equal to its request";
    }

    /** Maelstrom records the whole body of the response. */
    private static boolean echoes(Recorded operation) {
        if (operation.answered().equals(operation.asked())) return true;
        return operation.answered() instanceof Datum.Fields body
                && body.field("echo").equals(operation.asked())
                && (body.field("type").equals(Datum.NIL) || body.field("type").equals(Datum.of("echo_ok")));
    }
}
