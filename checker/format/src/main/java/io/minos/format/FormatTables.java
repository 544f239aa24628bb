package io.minos.format;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the tables of the reference from the declarations of keys. */
public final class FormatTables {
    private FormatTables() {}

    /**
     * Returns a Markdown table with a row for each key of a section, and of the sections within it.
     *
     * @param prefix stands before each name, such as {@code cluster.}
     * @param apart the inner sections that have tables of their own
     */
    public static String of(String prefix, Section<?> section, Collection<? extends Section<?>> apart) {
        StringBuilder table = new StringBuilder("\n| key | type | default | meaning |\n|---|---|---|---|\n");
        addRows(table, prefix, section, new HashSet<>(apart));
        return table.toString();
    }

    /** Returns a section and all sections within it, each once. */
    public static Set<Section<?>> sections(Section<?> top) {
        Set<Section<?>> all = new LinkedHashSet<>();
        collect(top, all);
        return all;
    }

    private static void collect(Section<?> section, Set<Section<?>> all) {
        if (!all.add(section)) return;
        section.keys().forEach(key -> key.type.nested().forEach(inner -> collect(inner.section(), all)));
    }

    /** Returns the end of a key's row: the last part of its name, its type, its default and its meaning. */
    public static String row(Key<?> key) {
        String byDefault = key.required
                ? "required"
                : key.writtenDefault()
                        .map(value -> "`" + (value instanceof String ? value : YamlOutput.inBraces(value)) + "`")
                        .orElse(key.defaultInWords.isEmpty() ? "none" : key.defaultInWords);
        return Stream.of(key.name + "`", key.type.description(), byDefault, key.meaning)
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "", " |\n"));
    }

    /** A section that occurs twice, or within itself, is listed only where it occurs first. */
    private static void addRows(StringBuilder table, String prefix, Section<?> section, Set<Section<?>> listed) {
        listed.add(section);
        for (Key<?> key : section.keys()) {
            table.append("| `").append(prefix).append(row(key));
            for (ValueType.NestedSection inner : key.type.nested()) {
                if (listed.contains(inner.section())) continue;
                addRows(table, prefix + key.name + inner.path() + ".", inner.section(), listed);
            }
        }
    }
}
