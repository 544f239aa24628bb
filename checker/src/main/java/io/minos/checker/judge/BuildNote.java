package io.minos.checker.judge;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Reads what the nodes were seen to run. It replaces what the history's first line knew before they started. */
final class BuildNote {
    private static final Set<String> FACTS = Set.of(
            "targetSha256", "targetFiles", "targetBuild", "finalTargetSha256", "finalTargetBuild", "mixedVersions");

    private BuildNote() {}

    static Map<String, Object> facts(History history) {
        Map<String, Object> facts = new LinkedHashMap<>();
        for (Event note : history.notes(F.BUILD)) {
            if (note.value() != null && note.value().isObject()) {
                facts.putAll(PlainJson.map(note.value()));
            }
        }
        facts.keySet().retainAll(FACTS);
        return facts;
    }
}
