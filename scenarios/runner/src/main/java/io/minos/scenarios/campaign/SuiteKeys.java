package io.minos.scenarios.campaign;

import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.Typos;
import io.minos.format.ValueType;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Declares the keys of a suite. */
public final class SuiteKeys {
    public static final Section<Mapping> SECTION = Section.of("suite");
    public static final Key<List<String>> SCENARIOS = SECTION.key(
                    "scenarios",
                    distinct(Types.list(Types.TEXT.mapAt(SuiteKeys::source, source -> source)))
                            .check(sources -> !sources.isEmpty(), "must name at least one"),
                    "The campaign runs these scenarios. Each is a path relative to the suite, or the name of a built-in"
                            + " scenario.")
            .required();
    public static final Key<List<String>> TARGETS = SECTION.key(
                    "targets",
                    distinct(Types.list(Types.TEXT.map(SuiteKeys::target))),
                    "Every scenario runs on each of these targets, which are written as for `--target`. A path in a target is"
                            + " relative to the working directory.")
            .orElse(List.of(), "each scenario's own");
    public static final Key<SeedRange> SEEDS = SECTION.key(
                    "seeds",
                    Types.parsed(
                                    "integer or range",
                                    "one number or a range such as 1..5",
                                    SuiteKeys::seeds,
                                    String::valueOf)
                            .pattern("\\d+(\\.\\.\\d+)?"),
                    "Every scenario runs on every target once with each of these seeds, such as `1..5`.")
            .required();
    public static final Key<Duration> DURATION = SECTION.key(
                    "duration",
                    Types.DURATION.check(duration -> !duration.isZero(), "must be positive"),
                    "The load of every scenario lasts this long.")
            .byDefault("each scenario's own")
            .needsValue();
    public static final Key<Double> RATE = SECTION.key(
                    "rate",
                    Rate.TYPE.check(rate -> rate > 0, "must be positive"),
                    "The clients of every scenario send this many operations a second together.")
            .byDefault("each scenario's own")
            .needsValue();
    public static final Key<Map<String, List<String>>> SET = SECTION.key(
                    "set",
                    Types.map(distinct(Types.oneOrMore(Types.TEXT))),
                    "Each entry gives values to a [parameter](scenario.md#parameters) or a setting, as in"
                            + " `{level: [serializable, read-committed]}`. Every combination of the values runs.")
            .orElse(Map.of());
    public static final Key<Boolean> AVOID_KNOWN_BUGS = SECTION.key(
                    Scenario.AVOID_KNOWN_BUGS,
                    Types.BOOLEAN,
                    "If true, no scenario sends the requests that trigger the store's [known bugs](profile.md#known-bugs).")
            .orElse(false);
    public static final Key<List<Path>> REGRESSIONS = SECTION.key(
                    "regressions",
                    Types.TEXT.mapAt(SuiteKeys::regressions, String::valueOf),
                    "The campaign also runs every [regression scenario](../shrink.md#keep-it-as-a-test) in this directory,"
                            + " which is relative to the suite. Those scenarios keep their own seeds and loads.")
            .orElse(List.of())
            .needsValue();
    public static final Key<Integer> RETRIES = SECTION.key(
                    "retries",
                    Types.integer(0, 5),
                    "An UNKNOWN run is repeated up to this many times, and its last attempt counts. A run with an unexplained"
                            + " exit or hang is not repeated, because that could hide a rare bug.")
            .orElse(0);

    private SuiteKeys() {}

    private static ValueType<List<String>> distinct(ValueType<List<String>> list) {
        return list.mapAt(
                (texts, place) -> {
                    Set<String> seen = new HashSet<>();
                    for (int i = 0; i < texts.size(); i++) {
                        FileValue element = place.element(i);
                        if (!seen.add(texts.get(i))) {
                            throw element.wrong("names " + element.node().asText() + " a second time");
                        }
                    }
                    return texts;
                },
                texts -> texts);
    }

    /** Files are looked for beside the suite, wherever Minos is started. */
    private static String source(String text, FileValue place) {
        Path beside = place.checked(() -> Path.of(place.file()).resolveSibling(text));
        if (Files.isRegularFile(beside)) return beside.toString();
        if (Catalogue.names().contains(text)) return text;
        throw place.wrong("is " + text + ", and there is neither a file " + beside
                + " nor a built-in scenario of that name" + Typos.hint(text, Catalogue.names()));
    }

    private static String target(String text) {
        if (StoreTarget.isKnown(text)) return text;
        throw new IllegalArgumentException("cannot be \"" + text + "\"; allowed are "
                + String.join(", ", Stores.targets()) + Typos.hint(text, Stores.targets()));
    }

    private static SeedRange seeds(String text) {
        return SeedRange.of(text).or(() -> SeedRange.of(text + ".." + text)).orElseThrow(IllegalArgumentException::new);
    }

    /** A missing directory is refused, since a misspelt name would otherwise turn all regressions off. */
    private static List<Path> regressions(String name, FileValue place) {
        try (Stream<Path> files = Files.list(Path.of(place.file()).resolveSibling(name))) {
            return files.filter(file -> file.toString().matches("(?is).*\\.ya?ml"))
                    .sorted()
                    .toList();
        } catch (IOException | InvalidPathException e) {
            throw place.wrong("must name a readable directory, relative to this file, not " + name);
        }
    }
}
