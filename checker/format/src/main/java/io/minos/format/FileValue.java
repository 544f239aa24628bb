package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * A value in a file, which knows its place and can therefore be refused with a precise message.
 *
 * @param path such as {@code faults[0].target}; empty for the whole file
 * @param lenient whether unknown keys are ignored, as in a copy that a later version of Minos may have written
 */
public record FileValue(String file, String path, JsonNode node, Complaints complaints, boolean lenient) {
    /** Creates the exception of one format. */
    public interface Complaints {
        RuntimeException about(String file, String path, String what);
    }

    /** Returns the whole of a file in which an unknown key is an error. */
    public static FileValue top(String file, JsonNode tree, Complaints complaints) {
        return new FileValue(file, "", tree, complaints, false);
    }

    /** @param what continues a sentence that begins with the path, as in "must be a list" */
    public RuntimeException wrong(String what) {
        return complaints.about(file, path, what);
    }

    /** Returns the complaint that a word is none of the allowed ones, with a spelling hint. */
    public RuntimeException unknown(String word, Collection<String> allowed) {
        return wrong("cannot be \"" + word + "\"; allowed are " + String.join(", ", new TreeSet<>(allowed))
                + Typos.hint(word, allowed));
    }

    /** Runs a step that checks its arguments, and turns its IllegalArgumentException into a complaint. */
    public <T> T checked(Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Returns an entry of a mapping whose names the user chooses. {@link Mapping#at} returns a declared one. */
    public FileValue entry(String name) {
        return new FileValue(file, path.isEmpty() ? name : path + "." + name, node.path(name), complaints, lenient);
    }

    /** As {@link #entry}, but capital letters make no difference, as in a declared key. */
    public FileValue entryInAnyCase(String name) {
        return entry(spelling(name));
    }

    /** Returns a name with the capitals that this mapping gives it. An exact match wins, and a missing name stays. */
    public String spelling(String name) {
        return node.has(name)
                ? name
                : node.propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(name::equalsIgnoreCase)
                        .findFirst()
                        .orElse(name);
    }

    public FileValue element(int index) {
        return new FileValue(file, path + "[" + index + "]", node.path(index), complaints, lenient);
    }

    /** Returns another value at the same place. */
    public FileValue with(JsonNode other) {
        return new FileValue(file, path, other, complaints, lenient);
    }
}
