package io.minos.checker.model.etcd;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The first field in which a response differs from the one that the model gives.
 *
 * @param field its name in {@code rpc.proto}
 * @param path from the response to the field, such as {@code responses[1].kvs[0].version}
 */
public record Difference(String field, String path, String expected, String observed) {
    /** Returns nothing if the responses are equal. */
    public static Optional<Difference> between(Answer expected, Answer observed) {
        if (expected.equals(observed)) {
            return Optional.empty();
        } else if (expected instanceof Answer.Refused refused) {
            return Optional.of(new Difference("outcome", "the outcome", "the error \"" + refused + "\"", "success"));
        }
        return Optional.of(contents(expected, observed)
                .or(() -> of("revision", expected.revision(), observed.revision()).map(found -> found.within("header")))
                .orElse(new Difference("response", "response", kind(expected), kind(observed))));
    }

    private static String kind(Answer answer) {
        return answer instanceof Answer.Compaction ? "empty" : "that of a " + answer.getClass().getSimpleName();
    }

    private static Optional<Difference> contents(Answer expected, Answer observed) {
        if (expected instanceof Answer.Range one && observed instanceof Answer.Range other) {
            return keys("kvs", one.kvs(), other.kvs()).or(() -> of("count", one.count(), other.count()))
                    .or(() -> of("more", one.more(), other.more()));
        } else if (expected instanceof Answer.Put one && observed instanceof Answer.Put other) {
            return keys("prev_kv", Stream.ofNullable(one.prev()).toList(), Stream.ofNullable(other.prev()).toList());
        } else if (expected instanceof Answer.DeleteRange one && observed instanceof Answer.DeleteRange other) {
            return of("deleted", one.deleted(), other.deleted()).or(() -> keys("prev_kvs", one.prevs(), other.prevs()));
        } else if (expected instanceof Answer.Txn one && observed instanceof Answer.Txn other) {
            return of("succeeded", one.succeeded(), other.succeeded())
                    .or(() -> of("responses", one.answers().size() + " long", other.answers().size() + " long"))
                    .or(() -> IntStream.range(0, one.answers().size()).boxed()
                            .flatMap(i -> between(one.answers().get(i), other.answers().get(i))
                                    .map(found -> found.within("responses[" + i + "]")).stream())
                            .findFirst());
        }
        return Optional.empty();
    }

    private static Optional<Difference> keys(String field, List<KeyValue> expected, List<KeyValue> observed) {
        return of(field, expected.stream().map(KeyValue::key).toList(), observed.stream().map(KeyValue::key).toList())
                .or(() -> IntStream.range(0, expected.size()).boxed()
                        .flatMap(i -> key(expected.get(i), observed.get(i))
                                .map(found -> found.within(field + "[" + expected.get(i).key() + "]")).stream())
                        .findFirst());
    }

    private static Optional<Difference> key(KeyValue expected, KeyValue observed) {
        return of("value", '"' + expected.value() + '"', '"' + observed.value() + '"')
                .or(() -> of("mod_revision", expected.mod(), observed.mod()))
                .or(() -> of("create_revision", expected.create(), observed.create()))
                .or(() -> of("version", expected.version(), observed.version()))
                .or(() -> of("lease", expected.lease(), observed.lease()));
    }

    private static Optional<Difference> of(String field, Object expected, Object observed) {
        return expected.equals(observed) ? Optional.empty()
                : Optional.of(new Difference(field, field, expected.toString(), observed.toString()));
    }

    private Difference within(String parent) {
        return new Difference(field, parent + "." + path, expected, observed);
    }
}
