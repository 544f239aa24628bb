package io.minos.scenarios.cluster.node;

import java.util.Map;

/** Minos recognizes the error of a fault by the system's English words for it, so a node must not translate them. */
public final class EnglishMessages {
    private EnglishMessages() {}

    /** Changes the language of an environment's messages, and keeps the rest of its locale. */
    public static void setIn(Map<String, String> environment) {
        String all = environment.getOrDefault("LC_ALL", "");
        if (!all.isEmpty()) {
            // LC_ALL would override LC_MESSAGES, as it has overridden the other categories.
            environment.keySet().removeIf(name -> name.startsWith("LC_"));
            environment.put("LANG", all);
        }
        environment.remove("LANGUAGE");
        environment.put("LC_MESSAGES", "C");
    }
}
