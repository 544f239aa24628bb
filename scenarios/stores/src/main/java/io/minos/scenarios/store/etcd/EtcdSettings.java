package io.minos.scenarios.store.etcd;

import io.minos.scenarios.store.SettingRange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Fits the settings that a hunt draws, which stand in the profile, to a version of etcd. */
public final class EtcdSettings {
    /** The variable that turns etcd's own assertions on. A scenario sets it among the flags. */
    static final String VERIFY = "ETCD_VERIFY";

    private EtcdSettings() {}

    private static Map<String, String> withoutCatchUp(Map<String, String> choice) {
        Map<String, String> flags = new TreeMap<>(choice);
        flags.remove(EtcdProgram.CATCH_UP);
        return flags;
    }

    /** Returns the ranges whose flags this version has, and its assertions. */
    static List<SettingRange> known(List<SettingRange> ranges, EtcdProgram program) {
        return ranges.stream()
                .map(range -> program.knows(EtcdProgram.CATCH_UP)
                        ? range
                        : new SettingRange(range.choices().stream()
                                .map(EtcdSettings::withoutCatchUp)
                                .toList()))
                .filter(range -> range.choices().stream()
                        .flatMap(choice -> choice.keySet().stream())
                        .allMatch(flag -> flag.equals(VERIFY) || program.knows(flag)))
                .toList();
    }
}
