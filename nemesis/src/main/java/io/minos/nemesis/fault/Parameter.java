package io.minos.nemesis.fault;

import java.util.Map;
import java.util.function.Function;

/**
 * What files can say of a kind of fault: a name, and how a value is read, or the default if there is none. A malformed one is one
 * clear line.
 *
 * @param otherwise the default, as files would say it; empty: there is none
 * @param form completes "it must …"
 * @param example one that can be given; empty: none is needed
 * @param reading of all that is given, since parameters may exclude or bound each other
 * @param meaning one plain sentence for the reference and the schema, in Markdown
 */
public record Parameter<T>(
        String name,
        String otherwise,
        String form,
        String example,
        Function<Map<String, String>, T> reading,
        String meaning) {
    /** Creates a parameter that gets its sentence from {@link #means}. */
    public Parameter(
            String name, String otherwise, String form, String example, Function<Map<String, String>, T> reading) {
        this(name, otherwise, form, example, reading, "");
    }

    /** The default is the example. */
    public Parameter(String name, String otherwise, String form, Function<Map<String, String>, T> reading) {
        this(name, otherwise, form, otherwise, reading);
    }

    /** Returns this parameter with its sentence. */
    public Parameter<T> means(String sentence) {
        return new Parameter<>(name, otherwise, form, example, reading, sentence);
    }

    /** @throws IllegalArgumentException it is malformed; the message is for people */
    public T in(Map<String, String> given) {
        return reading.apply(given);
    }
}
