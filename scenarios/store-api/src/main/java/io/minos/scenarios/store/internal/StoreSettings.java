package io.minos.scenarios.store.internal;

import io.minos.checker.internal.profile.ProfileNode;
import io.minos.checker.internal.profile.StoreProfile;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The section {@code settings} of a profile. Each map has values by flag.
 *
 * @param draw for each setting that a hunt draws, its choices
 * @param imposed what every node of a judged cluster gets, unless the scenario sets it
 * @param forUsers the same for the workload {@code auth}
 * @param longLog what a hunt sets when it damages the log
 * @param slowReclaim what a hunt leaves unset when it fills a disk or a quota
 * @param areOptional whether the store guarantees no less without any one flag, so that a shrinker may drop it
 */
public record StoreSettings(List<List<Map<String, String>>> draw, Map<String, String> imposed,
        Map<String, String> forUsers, Map<String, String> longLog, Map<String, String> slowReclaim,
        boolean areOptional) {
    /** @throws ProfileException if the section is wrong */
    public static StoreSettings of(StoreProfile profile) {
        ProfileNode settings = profile.at("settings")
                .withOnly("draw", "imposed", "forUsers", "longLog", "slowReclaim", "optional");
        return new StoreSettings(settings.at("draw").list(StoreSettings::choices), flags(settings.at("imposed")),
                flags(settings.at("forUsers")), flags(settings.at("longLog")), flags(settings.at("slowReclaim")),
                settings.at("optional").truth(false));
    }

    private static Map<String, String> flags(ProfileNode flags) {
        return flags.map(ProfileNode::text);
    }

    /** The lists of the flags of one setting are the columns of a table, whose rows are the choices. */
    private static List<Map<String, String>> choices(ProfileNode setting) {
        Map<String, List<String>> values = setting.map(flag -> flag.list(ProfileNode::text));
        List<Integer> sizes = values.values().stream().map(List::size).distinct().toList();
        if (sizes.size() != 1 || sizes.get(0) == 0) {
            throw setting.wrong("must give each of its flags equally many values, and at least one");
        }
        return IntStream.range(0, sizes.get(0)).mapToObj(row -> values.entrySet().stream()
                .filter(flag -> !flag.getValue().get(row).isEmpty())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, flag -> flag.getValue().get(row)))).toList();
    }
}
