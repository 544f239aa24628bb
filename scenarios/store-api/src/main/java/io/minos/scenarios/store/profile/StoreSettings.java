package io.minos.scenarios.store.profile;

import io.minos.checker.check.profile.ProfileTypes;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The section {@code settings} of a profile. Each map has values by flag.
 *
 * @param draw for each setting that a hunt draws, its choices
 */
public record StoreSettings(
        List<List<Map<String, String>>> draw,
        Map<String, String> imposed,
        Map<String, String> forUsers,
        Map<String, String> longLog,
        Map<String, String> slowReclaim,
        boolean areOptional) {
    static final Section<StoreSettings> SECTION = new Section<>("settings", StoreSettings::read);
    private static final Key<List<List<Map<String, String>>>> DRAW = SECTION.key(
                    "draw",
                    Types.list(Types.map(ProfileTypes.WORDS).map(StoreSettings::choices)),
                    "Each entry lists the values of a setting, of which a hunt chooses one for each run.")
            .orElse(List.of());
    private static final Key<Map<String, String>> IMPOSED =
            flags("imposed", "Every run gets these settings, unless its scenario gives them other values.");
    private static final Key<Map<String, String>> FOR_USERS = flags(
            "forUsers",
            "A run with the workload `auth` also gets these settings, such as a cheaper hash for passwords.");
    private static final Key<Map<String, String>> LONG_LOG = flags(
            "longLog",
            "In a run with damage that a node must detect, a hunt takes the choice under `draw` that has these values."
                    + " They should keep the log long, so that the node still needs the damaged part.");
    private static final Key<Map<String, String>> SLOW_RECLAIM = flags(
            "slowReclaim",
            "With these values the store frees space too slowly, so a hunt that has drawn one of them unsets it in a"
                    + " run that fills a disk or a quota.");
    private static final Key<Boolean> OPTIONAL = SECTION.key(
                    "optional",
                    Types.BOOLEAN,
                    "If true, no guarantee depends on a setting, so [shrinking](../shrink.md) may drop any setting.")
            .orElse(false);

    private static Key<Map<String, String>> flags(String name, String meaning) {
        return SECTION.key(name, Types.map(Types.TEXT), meaning).orElse(Map.of());
    }

    private static StoreSettings read(Mapping settings) {
        return new StoreSettings(
                settings.get(DRAW),
                settings.get(IMPOSED),
                settings.get(FOR_USERS),
                settings.get(LONG_LOG),
                settings.get(SLOW_RECLAIM),
                settings.get(OPTIONAL));
    }

    /** The lists of the flags of one setting are the columns of a table, whose rows are the choices. */
    private static List<Map<String, String>> choices(Map<String, List<String>> values) {
        List<Integer> sizes =
                values.values().stream().map(List::size).distinct().toList();
        if (sizes.size() != 1 || sizes.get(0) == 0) {
            throw new IllegalArgumentException("must give each of its flags equally many values, and at least one");
        }
        return IntStream.range(0, sizes.get(0))
                .mapToObj(row -> values.entrySet().stream()
                        .filter(flag -> !flag.getValue().get(row).isEmpty())
                        .collect(Collectors.toUnmodifiableMap(
                                Map.Entry::getKey, flag -> flag.getValue().get(row))))
                .toList();
    }
}
