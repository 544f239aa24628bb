package io.minos.checker.history.imported;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.Datum;
import io.minos.checker.history.imported.Pairs.Line;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Jepsen logs of a run: {@code INFO [2023-01-30 20:00:09,733] jepsen worker 3 - jepsen.util 0 :invoke :cas [1 2]}, as
 * {@code jepsen.log} had and has it, and without all that comes before the process, as {@code history.txt} has it. A collector may have put
 * words of its own before it, or the whole into a field of a JSON object. Other lines are passed over; the nemesis is kept for the timeline. The value is
 * EDN; what comes after it is the error.
 */
public final class JepsenLog {
    private static final Pattern EVENT = Pattern.compile("(?:.*\\bjepsen\\.(?:util|print)(?:\\s*[-:])?\\s+)?(\\d+)\\s+:(invoke|ok|fail|info)\\s+:([\\w./?!-]+)\\s*(.*)", Pattern.DOTALL);
    private static final Pattern NEMESIS = Pattern.compile("(?:.*\\bjepsen\\.(?:util|print)(?:\\s*[-:])?\\s+)?:nemesis\\s+:\\w+\\s+:([\\w./?!-]+)\\s*(.*)", Pattern.DOTALL);
    /** Begins as Jepsen's events do, with a process and a keyword or a type, or has Jepsen's logger and then a type. */
    private static final Pattern LIKE_AN_EVENT = Pattern.compile("(?:.*\\bjepsen\\.(?:util|print)(?:\\s*[-:])?\\s+)?"
            + "\\d+(?:\\t:|\\s+:\\w+\\s+:\\w|\\s+:(?:invoke|ok|fail|info)$|\\s+(?:invoke|ok|fail|info)\\t).*"
            + "|.*\\bjepsen\\.(?:util|print)\\b.{0,40}:(?:invoke|ok|fail|info)\\b.*", Pattern.DOTALL);
    /** A type and an f, whatever stands around them, outside of the maps that results and errors are printed as. */
    private static final Pattern TYPE_AND_F = Pattern.compile("^[^{]*?(?<!:type )(?<![\\w:]):(?:invoke|ok|fail|info)[^\\w:,]*:\\w");
    /** A line of another logger, which may only mention an operation; or an event as a map, which may be part of a result. */
    private static final Pattern MENTION = Pattern.compile("\\b(?:jepsen|knossos|elle)\\.(?!util|print)\\w|^\\{.*:type :(?:invoke|ok|fail|info)\\b");
    /** The first lines of a log, which may go on for long before its first event. */
    private static final Pattern PREAMBLE = Pattern.compile("(?![{#;]).{0,100}\\bINFO\\b.{0,100} jepsen\\.(?:core|cli):? (?:- )?(?:Command line|Running test|Test options|Test version).*");

    /** A colour code, whose escape character may be spelled out, as by syslog, JSON or {@code cat -v}, or be lost. */
    private static final Pattern COLOUR = Pattern.compile(
            "(?:\\^\\[|#033|\\\\(?:033|e|x1[bB]|u001[bB])|[\\e\\x{241b}\\x{fffd}\\x{2190}])(?:\\[[0-9;]*[mK]|\\(B)"
                    + "|\\[[0-9][0-9;]{0,20}m(?![^\"]*\"[^\"]*$)");

    private JepsenLog() {}

    private static String withoutColours(String line) {
        String spaced = line.replace("&nbsp;", " "); // A page of HTML has these, and they would join a value.
        return spaced.indexOf('[') < 0 ? spaced : COLOUR.matcher(spaced).replaceAll("");
    }

    /** Whether a line of a file shows that it is such a log. */
    static boolean speaks(String line) {
        return event(withoutColours(line)).isPresent() || PREAMBLE.matcher(line).matches();
    }

    static void read(BoundedText text, Pairs pairs) throws IOException {
        BufferedReader lines = new BufferedReader(text);
        long number = 0;
        List<Long> mentions = new ArrayList<>();
        for (String raw = lines.readLine(); raw != null; raw = lines.readLine()) {
            String line = withoutColours(raw);
            text.eventEnded();
            boolean cutOff = text.isCutOffIn(++number);
            if (!cutOff && line.indexOf(':') < 0 && line.indexOf('\t') < 0) continue;
            Optional<Matcher> event = event(line);
            if (event.isPresent()) accept(number, event.get(), cutOff, pairs);
            else if (cutOff && !line.isBlank()) pairs.remark(Recording.UNENDED);
            else if (line.contains(":nemesis")) nemesis(line, pairs);
            else if (mentionsAnOperation(number, line, pairs)) mentions.add(number);
        }
        if (!mentions.isEmpty()) {
            pairs.remark("line " + mentions.get(0) + (mentions.size() == 1 ? " looks like an operation, but is not an event of jepsen.util and is"
                    : " and " + (mentions.size() - 1) + " more look like operations, but are not events of jepsen.util and are") + " not checked");
        }
    }

    /** @throws io.minos.checker.history.HarnessFailure if the line is no event, and can only have been meant as one */
    private static boolean mentionsAnOperation(long number, String line, Pairs pairs) {
        String message = line.startsWith("{\"") ? line.substring(1).replace("\\t", "\t") : line.strip();
        boolean typeAndF = TYPE_AND_F.matcher(message).find();
        boolean mention = MENTION.matcher(line).find();
        if (LIKE_AN_EVENT.matcher(message).matches() || typeAndF && !mention) {
            throw pairs.wrong(number, "this event is damaged: it needs a process, a type, an f and a value");
        }
        return mention && (typeAndF || line.startsWith("{:"));
    }

    private static void nemesis(String line, Pairs pairs) {
        Matcher event = NEMESIS.matcher(line.strip());
        if (event.matches()) pairs.nemesis(0, event.group(1), event.group(2));
    }

    private static Optional<Matcher> event(String line) {
        if (line.startsWith("{")) return inJson(line);
        Matcher matcher = EVENT.matcher(line.strip());
        return matcher.matches() ? Optional.of(matcher) : Optional.empty();
    }

    private static Optional<Matcher> inJson(String line) {
        if (line.indexOf('"') < 0) return Optional.empty();
        if (!line.contains(":invoke") && !line.contains(":ok") && !line.contains(":fail") && !line.contains(":info")) return Optional.empty();
        try {
            for (JsonNode field : Json.MAPPER.readTree(line)) {
                Optional<Matcher> event = field.isTextual() && !field.textValue().startsWith("{") ? event(field.textValue()) : Optional.empty();
                if (event.isPresent()) return event;
            }
        } catch (JsonProcessingException e) {
            // a line of something else
        }
        return Optional.empty();
    }

    /** @param cutOff whether this is the last line, and has no line end */
    private static void accept(long number, Matcher event, boolean cutOff, Pairs pairs) throws IOException {
        boolean blank = event.group(4).isBlank();
        if (cutOff && (blank || event.group(4).matches("ni?"))) {
            pairs.cutOff("an event has no end");
            return;
        }
        try (Edn edn = new Edn(new StringReader(event.group(4)), number)) {
            Datum value = blank ? Datum.NIL : edn.next();
            String error = edn.rest();
            pairs.accept(new Line(number, -1, event.group(1), event.group(2), event.group(3), null, value, error.isEmpty() ? Datum.NIL : Datum.of(error), 0, null, false));
        } catch (Edn.Broken e) {
            if (!cutOff || !e.unfinished()) throw pairs.wrong(number, "the value is not EDN: " + e.getMessage());
            pairs.cutOff("an event has no end");
        }
    }

    /** Is set up at its first use, which takes longer than a small check. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }
}
