package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Quantities;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Declares the {@code storm} of a scenario file. */
final class StormForm {
    private static final Duration TIME_MAX = Duration.ofMinutes(5);
    private static final ValueType<Duration> TIME =
            Types.duration(Duration.ofMillis(1), TIME_MAX).wanted("a time from 1ms to 5m");
    private static final ValueType<List<Duration>> LENGTHS = Types.parsed(
                    "duration or range, from 1ms to 5m",
                    "a length or a range such as 10ms..2s, each end with its unit and from 1ms to 5m",
                    StormForm::range,
                    range -> Quantities.duration(range.get(0)) + ".." + Quantities.duration(range.get(1)))
            .keywords(Map.of("type", "string"))
            .pattern(" *D *(\\.\\. *D *)?".replace("D", Quantities.DURATION));
    /** A fault without a length gets one from the store's election timeout. */
    private static final List<Duration> UNSTATED = List.of(StormTable.DEFAULTS.shortest(), Duration.ZERO);

    private static final Section<FaultSpec> ENTRY =
            new Section<>("storm-fault", StormForm::entry).rules(FaultForm::parameterRules);

    static {
        ENTRY.key(FaultForm.KIND).from(FaultSpec::kind);
        ENTRY.key(FaultForm.TARGET)
                .byDefault("mostly the leader")
                .fromOptional(entry -> Optional.of(entry.target())
                        .filter(target ->
                                !(target instanceof Target.Any && entry.kind().usualTarget() instanceof Target.Any)));
        ENTRY.key(FaultForm.PARAMETERS).from(FaultSpec::parameters);
    }

    private static final Key<List<Duration>> OWN_LENGTHS = ENTRY.key(
                    "for", LENGTHS, "Each fault of this entry lasts for a random time within this range.")
            .orElse(UNSTATED, "the storm's `for`")
            .from(entry -> entry.duration().isZero()
                    ? UNSTATED
                    : List.of(
                            Collections.min(List.of(StormTable.trigger(entry).shortest(), entry.duration())),
                            entry.duration()));
    private static final Key<Integer> WEIGHT = ENTRY.key(
                    "weight", Types.integer(1, 1_000), "The storm draws its entries in proportion to their weights.")
            .orElse(1)
            .from(entry -> StormTable.trigger(entry).weight())
            .always();

    static {
        FaultForm.COMMANDS.forEach(ENTRY::key);
    }

    static final Section<List<FaultSpec>> STORM = new Section<>("storm", StormForm::storm);
    private static final Key<Double> RATE = STORM.key(
                    "rate", Types.number(0.01, 100), "The storm injects at most this many faults a second, on average.")
            .orElse(StormTable.DEFAULTS.rate())
            .from(entries -> new StormTable(entries).settings().rate())
            .always();
    private static final Key<List<Duration>> FOR = STORM.key(
                    "for", LENGTHS, "Each fault lasts for a random time within this range, such as `10ms..2s`.")
            .orElse(UNSTATED, "1 ms to four election timeouts");
    private static final Key<Duration> ROUND = STORM.key(
                    "round", TIME, "The storm injects faults for this long, and then heals them all for a calm.")
            .orElse(StormTable.DEFAULTS.round())
            .from(entries -> new StormTable(entries).settings().round())
            .always();
    private static final Key<Duration> CALM = STORM.key(
                    "calm",
                    TIME,
                    "Every fourth calm lasts this long, so that the store can show that it recovers. The others take 0.3 s.")
            .orElse(StormTable.DEFAULTS.calm())
            .from(entries -> new StormTable(entries).settings().calm())
            .always();
    private static final Key<List<FaultSpec>> KINDS = STORM.key(
                    "kinds",
                    Types.list(Types.either(
                                    FaultForm.ANY_KIND.mapAt(
                                            (kind, at) -> ENTRY.read(at.with(JsonNodeFactory.instance
                                                    .objectNode()
                                                    .put(FaultForm.KIND.name(), kind.text()))),
                                            FaultSpec::kind),
                                    ENTRY))
                            .inLines()
                            .described("list of kinds or mappings", Map.of()),
                    "The storm draws its faults from these entries. An entry is a kind, or a mapping with the keys below.")
            .required()
            .from(entries -> entries);

    private StormForm() {}

    private static List<FaultSpec> storm(Mapping storm) {
        List<FaultSpec> entries = storm.find(KINDS).orElse(List.of());
        if (entries.isEmpty()) throw storm.wrong(KINDS, "must list faults, such as [kill, partition]");
        return IntStream.range(0, entries.size())
                .mapToObj(index -> {
                    FaultSpec entry = entries.get(index);
                    FileValue given = storm.at(KINDS).element(index);
                    Trigger.Storm own = StormTable.trigger(entry);
                    List<Duration> range =
                            given.node().isObject() && ENTRY.open(given).has(OWN_LENGTHS)
                                    ? List.of(own.shortest(), entry.duration())
                                    : storm.get(FOR);
                    return new FaultSpec(
                            entry.kind(),
                            entry.target(),
                            entry.parameters(),
                            new Trigger.Storm(
                                    own.weight(), range.get(0), storm.get(RATE), storm.get(ROUND), storm.get(CALM)),
                            range.get(1),
                            true);
                })
                .toList();
    }

    /** Returns an entry that does not have the settings of its storm yet. */
    private static FaultSpec entry(Mapping entry) {
        FaultKind kind = entry.get(FaultForm.KIND);
        if (!StormTable.allows(kind)) {
            throw entry.wrong(
                    FaultForm.KIND,
                    "cannot be " + kind.text() + ", which needs the other nodes to be well; list it under faults");
        }
        List<Duration> range = entry.get(OWN_LENGTHS);
        Trigger.Storm usual = StormTable.DEFAULTS;
        return new FaultSpec(
                kind,
                entry.find(FaultForm.TARGET).orElseGet(kind::usualTarget),
                FaultForm.parameters(entry, FaultForm.COMMANDS),
                new Trigger.Storm(entry.get(WEIGHT), range.get(0), usual.rate(), usual.round(), usual.calm()),
                range.get(1),
                true);
    }

    private static List<Duration> range(String text) {
        String[] ends = text.split("\\.\\.", 2);
        Duration shortest = Quantities.parseDuration(ends[0].strip());
        Duration longest = Quantities.parseDuration(ends[ends.length - 1].strip());
        if (shortest.toMillis() < 1 || shortest.compareTo(longest) > 0 || longest.compareTo(TIME_MAX) > 0) {
            throw new IllegalArgumentException(text);
        }
        return List.of(shortest, longest);
    }
}
