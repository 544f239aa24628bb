package io.minos.scenarios.store.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.minos.checker.history.Kv;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Keeps each key in a ConfigMap. The key {@code s/0/15} has the name {@code s.0.15} in the namespace {@code s}, and a
 * label for each of its prefixes, by which lists and watches select it.
 */
final class ConfigMaps {
    private static final Pattern OTHER = Pattern.compile("[^/a-wyz0-9]");

    private ConfigMaps() {}

    /** @param key a key, or a prefix that ends with a slash */
    static String namespace(String key) {
        return name(key.substring(0, key.indexOf('/')));
    }

    static String name(String key) {
        return OTHER.matcher(key)
                .replaceAll(other -> "x" + Integer.toHexString(other.group().codePointAt(0)))
                .replace('/', '.');
    }

    /** Returns the labels of a key, or the selector of a prefix. The first part is the namespace, and needs none. */
    static Map<String, String> labels(String key) {
        Map<String, String> labels = new TreeMap<>();
        String[] parts = key.split("/", -1);
        for (int depth = 1; depth < parts.length - 1; depth++) {
            labels.put("part" + depth, name(parts[depth]));
        }
        return labels;
    }

    /** @param revision that the object must have for an update; 0 for a new one */
    static ConfigMap of(String key, String value, long revision) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace(key))
                .withName(name(key))
                .withLabels(labels(key))
                .withResourceVersion(revision == 0 ? null : Long.toString(revision))
                .endMetadata()
                .withData(Map.of("key", key, "value", value))
                .build();
    }

    static Kv kv(ConfigMap object) {
        return new Kv(
                object.getData().getOrDefault("key", ""),
                object.getData().getOrDefault("value", ""),
                0,
                revision(object),
                0,
                0);
    }

    /** With etcd's API behind it, a server's resource versions are that store's revisions. */
    static long revision(ConfigMap object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }
}
