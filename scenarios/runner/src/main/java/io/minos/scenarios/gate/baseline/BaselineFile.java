package io.minos.scenarios.gate.baseline;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.format.YamlOutput;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a baseline, and adds entries to its file. */
public final class BaselineFile {

    private static final ValueType<String> SAID =
            Types.TEXT.map(String::strip, text -> text).check(text -> !text.isEmpty(), "needs a value");
    /** A key that was left empty must not widen the entry. */
    private static final Section<Baseline.Accepted> ENTRY = new Section<>("entry", BaselineFile::entry);

    private static final Key<String> FINDING = ENTRY.key(
                    "finding", SAID, "The entry accepts the [finding of this name](results.md#names-of-findings).")
            .required()
            .from(Baseline.Accepted::finding);
    private static final Key<String> STORE = ENTRY.key(
                    "store", SAID, "The entry holds only for runs of the store with this name.")
            .orElse("", "all stores")
            .needsValue()
            .from(Baseline.Accepted::store);
    static final Key<String> REASON = ENTRY.key(
                    "reason", SAID, "This text says why the team accepts the finding. Reports quote it.")
            .required()
            .from(Baseline.Accepted::reason);
    private static final Key<String> UNTIL = ENTRY.key(
                    "until",
                    Types.DAY
                            .check(day -> day.getYear() <= 9999, "must be a day such as 2026-12-31")
                            .map(LocalDate::toString, LocalDate::parse),
                    "The entry holds through this day in UTC, such as `2030-06-30`. After that day, the finding fails runs"
                            + " again.")
            .orElse("", "no expiry")
            .needsValue()
            .from(Baseline.Accepted::until);
    static final Key<List<String>> WITH = ENTRY.key(
                    "with",
                    Types.list(Types.TEXT).inLines(),
                    "This list says after which faults the finding is accepted, as in `lost-write after restart`. It also names"
                            + " the consequences that are accepted in a run that has the finding.")
            .orElse(List.of())
            .from(Baseline.Accepted::with);

    public static final Section<Mapping> SECTION = Section.of("baseline");
    static final Key<List<Baseline.Accepted>> ACCEPTED = SECTION.key(
                    "accepted",
                    Types.list(ENTRY.inLines()).described("list of mappings", Map.of("type", List.of("array", "null"))),
                    "The findings in this list do not fail a command that is given the baseline.")
            .orElse(List.of());

    private static final String HEADING = ACCEPTED.name() + ":";
    private static final String START =
            "# The findings that do not fail a run with --baseline. 'minos accept' adds entries.\n";
    private static final Pattern ITEM = Pattern.compile("(?m)^( *)-\\s");

    private BaselineFile() {}

    /** @throws ScenarioException if the file is missing or is no baseline */
    public static Baseline read(Path file) {
        if (!Files.exists(file)) {
            throw new ScenarioException("there is no baseline " + file + "; 'minos accept' writes one from runs");
        }
        return readOrEmpty(file);
    }

    /** As {@link #read}, but a missing file accepts nothing. */
    public static Baseline readOrEmpty(Path file) {
        return new Baseline(
                file.toString(), today(), Files.exists(file) ? entries(file, ScenarioFile.text(file)) : List.of());
    }

    /** Returns the day in UTC, as entries have it. */
    public static String today() {
        return LocalDate.now(ZoneOffset.UTC).toString();
    }

    /** @throws IllegalArgumentException if the text is no day such as 2026-12-31 */
    public static String day(String text) {
        try {
            if (text.matches("\\d{4}-.*")) {
                return LocalDate.parse(text).toString();
            }
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(text, e);
        }
        throw new IllegalArgumentException(text);
    }

    /**
     * Extends the entries that have the same finding, store and last day, and appends the others. The file's comments
     * and layout stay.
     *
     * @param firstLine begins the file if it is new
     */
    public static void append(Path file, String firstLine, List<Baseline.Accepted> accepted) throws IOException {
        String before = Files.exists(file) ? ScenarioFile.text(file) : firstLine + START;
        List<Baseline.Accepted> expected = new ArrayList<>(entries(file, before));
        List<Baseline.Accepted> added = new ArrayList<>();
        for (Baseline.Accepted entry : accepted) {
            int place = IntStream.range(0, expected.size())
                    .filter(index -> isSame(expected.get(index), entry))
                    .findFirst()
                    .orElse(-1);
            if (place < 0) {
                added.add(entry);
                continue;
            }
            Baseline.Accepted old = expected.get(place);
            List<String> labels = entry.with().stream()
                    .filter(label -> !old.with().contains(label))
                    .toList();
            before = BaselineEdit.withLabels(before, place, labels);
            expected.set(
                    place,
                    new Baseline.Accepted(
                            old.finding(),
                            old.store(),
                            Stream.concat(old.with().stream(), labels.stream()).toList(),
                            old.reason(),
                            old.until()));
        }
        expected.addAll(added);
        String indent = ITEM.matcher(before)
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse("  ");
        String more = (before.isEmpty() || before.endsWith("\n") ? "" : "\n")
                + (content(before).isEmpty() ? HEADING + "\n" : "")
                + YamlOutput.lines(ACCEPTED.type().write(added, false)).indent(indent.length());
        String after = before.replaceFirst("(?m)^accepted: *\\[ *\\]", HEADING)
                + (before.contains("\r\n") ? more.replace("\n", "\r\n") : more);
        if (!has(file, after, expected)) {
            throw new ScenarioException("cannot add to " + file + ", which is unchanged: it must end with its "
                    + "entries, each beginning on a line of its own with \"- \"");
        }
        Files.createDirectories(file.toAbsolutePath().resolve("..").normalize());
        Reports.replace(Files.exists(file) ? file.toRealPath() : file, after);
    }

    private static boolean isSame(Baseline.Accepted old, Baseline.Accepted entry) {
        return old.finding().equals(entry.finding())
                && old.until().equals(entry.until())
                && old.store().equals(entry.store());
    }

    private static boolean has(Path file, String yaml, List<Baseline.Accepted> expected) {
        try {
            return entries(file, yaml).equals(expected);
        } catch (ScenarioException e) {
            return false;
        }
    }

    private static String content(String yaml) {
        return yaml.replaceAll("(?m)#.*|^---", "").strip();
    }

    private static List<Baseline.Accepted> entries(Path file, String yaml) {
        if (List.of("", HEADING).contains(content(yaml))) {
            return List.of();
        }
        return ScenarioFile.read(file.toString(), yaml, SECTION.map(top -> top.get(ACCEPTED)));
    }

    private static Baseline.Accepted entry(Mapping entry) {
        return new Baseline.Accepted(
                entry.get(FINDING), entry.get(STORE), entry.get(WITH), entry.get(REASON), entry.get(UNTIL));
    }
}
