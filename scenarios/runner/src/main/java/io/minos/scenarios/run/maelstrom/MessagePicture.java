package io.minos.scenarios.run.maelstrom;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import io.minos.scenarios.cluster.maelstrom.Traffic.Letter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages around a counterexample as SVG: a column for everybody who sent or got one, and time goes down, one step for each that was
 * sent or came.
 */
public final class MessagePicture {
    /** More than anybody follows. */
    private static final int LETTERS_MAX = 80;

    private static final double COLUMN = 150;
    private static final double ROW = 16;
    private static final double LEFT = 130;
    private static final double TOP = 60;
    /** Of the title. */
    private static final double LETTER = 7;

    private record Step(Letter letter, boolean arrives) {
        long nanos() {
            return arrives ? letter.arrivedNanos() : letter.sentNanos();
        }
    }

    private final Markup page = new Markup();
    private final List<Letter> letters;
    private final List<String> parties;
    private final List<Step> steps = new ArrayList<>();

    private MessagePicture(List<Letter> letters) {
        this.letters = letters;
        parties = letters.stream()
                .flatMap(letter -> Stream.of(letter.from(), letter.to()))
                .distinct()
                .sorted(Comparator.comparing(MessagePicture::isNode)
                        .thenComparing(String::length)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        for (Letter letter : letters) {
            steps.add(new Step(letter, false));
            if (arrived(letter)) {
                steps.add(new Step(letter, true));
            }
        }
        steps.sort(Comparator.comparingLong(Step::nanos));
    }

    /**
     * All from the first operation of the anomaly to its last, without those of other clients; if these are too many, those during its operations.
     *
     * @param all in the order in which they were sent
     */
    public static String of(Anomaly anomaly, List<Letter> all) {
        List<Call> calls = anomaly.calls().stream()
                .filter(call -> anomaly.operations().contains(call.index()))
                .toList();
        long from = calls.stream().mapToLong(Call::invokedNanos).min().orElse(0);
        long to = calls.stream().mapToLong(MessagePicture::end).max().orElse(Long.MAX_VALUE);
        Set<String> clients = calls.stream().flatMap(call -> client(call, all)).collect(Collectors.toSet());
        List<Letter> around = all.stream()
                .filter(letter -> letter.sentNanos() >= from && letter.sentNanos() <= to)
                .filter(letter -> Stream.of(letter.from(), letter.to())
                        .allMatch(party -> isNode(party) || clients.contains(party)))
                .toList();
        if (around.size() > LETTERS_MAX) {
            around = around.stream()
                    .filter(letter -> calls.stream()
                            .anyMatch(call ->
                                    letter.sentNanos() >= call.invokedNanos() && letter.sentNanos() <= end(call)))
                    .toList();
        }
        return new MessagePicture(around.subList(Math.max(0, around.size() - LETTERS_MAX), around.size()))
                .drawn(anomaly.summary());
    }

    /** A client sends its request as soon as it is in the history. */
    private static Stream<String> client(Call call, List<Letter> all) {
        return all.stream()
                .filter(letter -> letter.sentNanos() >= call.invokedNanos()
                        && letter.to().equals(call.node())
                        && !isNode(letter.from()))
                .limit(1)
                .map(Letter::from);
    }

    private static long end(Call call) {
        Long completed = call.completedNanos();
        return completed == null ? call.invokedNanos() : completed;
    }

    private static boolean isNode(String party) {
        return !party.startsWith("c");
    }

    private static boolean arrived(Letter letter) {
        return letter.arrivedNanos() != Long.MAX_VALUE;
    }

    private String drawn(String title) {
        double width = Math.max(LEFT + COLUMN * parties.size(), LEFT + LETTER * title.length());
        double height = TOP + ROW * (steps.size() + 1);
        page.open(
                "svg",
                "xmlns",
                "http://www.w3.org/2000/svg",
                "width",
                width,
                "height",
                height,
                "font-family",
                "sans-serif",
                "font-size",
                11);
        page.empty("rect", "width", width, "height", height, "fill", "white");
        page.leaf("text", title, "x", 10, "y", 18, "font-size", 13);
        for (String party : parties) {
            page.leaf("text", party, "x", x(party), "y", TOP - 18, "text-anchor", "middle", "font-weight", "bold");
            page.empty("line", "x1", x(party), "y1", TOP - 10, "x2", x(party), "y2", height, "stroke", "#ccc");
        }
        letters.forEach(this::draw);
        return page.close().toString();
    }

    private void draw(Letter letter) {
        int sent = steps.indexOf(new Step(letter, false));
        double x1 = x(letter.from());
        double y1 = y(sent);
        boolean arrived = arrived(letter);
        double x2 = arrived ? x(letter.to()) : (x1 + x(letter.to())) / 2;
        double y2 = arrived ? y(steps.indexOf(new Step(letter, true))) : y1 + ROW;
        boolean leftwards = x2 < x1;
        page.leaf("text", Units.moment(letter.sentNanos()), "x", 10, "y", y1 + 4, "fill", "#888");
        page.empty(
                "line",
                "x1",
                x1,
                "y1",
                y1,
                "x2",
                x2,
                "y2",
                y2,
                "stroke",
                arrived ? "#36c" : "#c33",
                "stroke-dasharray",
                arrived ? "none" : "4");
        page.empty("circle", "cx", x2, "cy", y2, "r", 3, "fill", arrived ? "#36c" : "#c33");
        page.leaf(
                "text",
                letter.words() + (arrived ? "" : " (lost)"),
                "x",
                leftwards ? x1 - 6 : x1 + 6,
                "y",
                y1 - 2,
                "text-anchor",
                leftwards ? "end" : "start");
    }

    private double x(String party) {
        return LEFT + COLUMN * parties.indexOf(party);
    }

    private static double y(int step) {
        return TOP + ROW * step;
    }
}
