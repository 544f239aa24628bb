package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import io.minos.checker.history.imported.Pairs.Line;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Jepsen's events as maps, whatever they are written in. Needed are {@code type} and {@code value}; {@code process f key index time error node}
 * are taken, and the marks of final reads. What the nemesis did is kept for the timeline and not judged.
 */
final class JepsenEvents {
    private static final String NEMESIS = "nemesis";
    /** Histories of transactions alone often leave it out. */
    private static final String ONLY_F = "txn";

    private static final Datum TRUE = Datum.of("true");
    private static final List<String> ANNOTATIONS = List.of("seek-to-beginning?", "rebalance-log");

    private JepsenEvents() {}

    /** @param line where the event begins */
    static void accept(long line, Datum event, Pairs pairs) {
        if (!(event instanceof Datum.Fields)) throw pairs.wrong(line, "this is not an event: " + event);
        try {
            String process = event.field("process").text();
            if (NEMESIS.equals(process)) {
                String time = event.field("time").toString();
                pairs.nemesis(
                        time.matches("\\d{1,18}") ? Long.parseLong(time) : 0,
                        event.field("f").toString(),
                        event.field("value").toString());
                return;
            }
            pairs.acceptTimed(new Line(
                    line,
                    event.field("index").number(-1),
                    process,
                    need(event, "type"),
                    f(event),
                    event.field("key").text(),
                    event.field("value"),
                    event.field("error"),
                    event.field("time").number(0),
                    event.field("node") instanceof Datum.Scalar node ? node.text() : null,
                    isFinal(event),
                    annotations(event)));
        } catch (IllegalArgumentException e) {
            throw pairs.wrong(line, e.getMessage());
        }
    }

    /** Maelstrom marks final reads; Jepsen's Kafka workload rewinds a consumer before its final polls. */
    private static boolean isFinal(Datum event) {
        return TRUE.equals(event.field("final?"))
                || TRUE.equals(event.field("final"))
                || TRUE.equals(event.field("seek-to-beginning?"));
    }

    private static Datum annotations(Datum event) {
        Map<String, Datum> present = new TreeMap<>();
        for (String name : ANNOTATIONS) {
            if (!event.field(name).equals(Datum.NIL)) present.put(name, event.field(name));
        }
        return present.isEmpty() ? Datum.NIL : new Datum.Fields(present);
    }

    private static String f(Datum event) {
        return event.field("f").equals(Datum.NIL) && event.field("value") instanceof Datum.Items
                ? ONLY_F
                : need(event, "f");
    }

    private static String need(Datum event, String field) {
        String text = event.field(field).text();
        if (text == null) throw new IllegalArgumentException("the event has no :" + field);
        return text;
    }
}
