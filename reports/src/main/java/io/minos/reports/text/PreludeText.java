package io.minos.reports.text;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Prelude;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.List;

/** The last faults, restarts and snapshots before an anomaly, as lines of plain text. */
public final class PreludeText {
    private PreludeText() {}

    /** Returns no lines if nothing is known to have happened before the anomaly. */
    public static List<String> of(Anomaly anomaly) {
        Prelude prelude = anomaly.prelude();
        if (prelude == null || prelude.events().isEmpty()) {
            return List.of();
        }
        String seen = Units.moment(prelude.seenNanos());
        List<String> lines = new ArrayList<>(List.of("Before it was seen at " + seen + ":"));
        for (Prelude.Entry entry : prelude.events()) {
            String moment = Units.moment(entry.timeNanos());
            lines.add(" ".repeat(2 + Math.max(0, seen.length() - moment.length())) + moment + "  "
                    + Markup.oneLine(entry.what()));
        }
        return lines;
    }
}
