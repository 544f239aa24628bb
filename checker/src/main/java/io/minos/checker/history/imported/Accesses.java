package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What an operation wrote and what it observed, in the operation names that all models share. Values are texts; one of
 * a transaction, a log or etcd has its key in front: {@code x=5}.
 */
public final class Accesses {
    /**
     * These put something into the store. An id or an echo is all that such a service is asked for, so they count too.
     */
    private static final Set<String> WRITES = Set.of(
            "write",
            "put",
            "append",
            "cas",
            "add",
            "broadcast",
            "enqueue",
            "transfer",
            "send",
            "acquire",
            "generate",
            "echo");

    private static final Set<String> WITHOUT_ARGUMENT = Set.of("acquire", "generate", "echo");
    private static final Set<String> READS = Set.of("read", "get", "range", "contains", "poll", "dequeue", "drain");
    private static final Set<String> MICRO_WRITES = Set.of("w", "write", "append", "send");
    private static final Set<String> MICRO_READS = Set.of("r", "read", "poll");

    private Accesses() {}

    /** Returns whether the operation puts something into the store if it succeeds. A delete does not. */
    public static boolean writes(Recorded operation) {
        return WRITES.contains(operation.f())
                || operation.f().equals("txn") && !written(operation).isEmpty();
    }

    /** Returns whether the response shows something of the store's state. */
    public static boolean reads(Recorded operation) {
        if (!operation.f().equals("txn")) return READS.contains(operation.f());
        return operation.argument() instanceof Datum.Fields
                || micros(operation.argument()).stream().anyMatch(Accesses::isMicroRead);
    }

    static boolean needsArgument(Recorded operation) {
        return operation.f().equals("txn")
                || WRITES.contains(operation.f()) && !WITHOUT_ARGUMENT.contains(operation.f());
    }

    /** Returns the values that the operation writes if it takes effect. */
    public static List<String> written(Recorded operation) {
        Datum request = operation.argument();
        List<String> values = new ArrayList<>();
        if (request instanceof Datum.Fields && operation.f().equals("txn")) {
            boolean failure = operation.ok()
                    && operation.answered() instanceof Datum.Fields response
                    && !response.field("succeeded").equals(Datum.of("true"));
            keyValues(request.field(failure ? "failure" : "success"), values);
        } else if (request instanceof Datum.Fields && operation.f().equals("put")) {
            keyValues(request, values);
        } else if (!micros(request).isEmpty()) {
            for (List<Datum> micro : micros(request)) {
                if (isMicroWrite(micro)) values.add(micro.get(1) + "=" + last(micro.get(2)));
            }
        } else if (WRITES.contains(operation.f()) && !request.equals(Datum.NIL)) {
            values.add((operation.f().equals("write") || operation.f().equals("cas") ? last(request) : request)
                    .toString());
        }
        return values;
    }

    /** Returns the values that a successful operation found in the store. */
    public static List<String> observed(Recorded operation) {
        List<String> values = new ArrayList<>();
        if (!operation.ok()) return values;
        Datum response = operation.answered();
        if (operation.f().equals("cas")) {
            Datum both = operation.argument();
            while (both instanceof Datum.Items pair && pair.items().size() == 2) {
                both = pair.items().get(1);
                if (!(both instanceof Datum.Items)) {
                    values.add(pair.items().get(0).toString());
                }
            }
        } else if (response instanceof Datum.Fields) {
            keyValues(response, values);
        } else if (!micros(response).isEmpty()) {
            micros(response).stream().filter(Accesses::isMicroRead).forEach(micro -> observed(micro, values));
        } else if (operation.f().equals("contains")) {
            if (response.equals(Datum.of("true"))) {
                values.add(operation.argument().toString());
            }
        } else if (READS.contains(operation.f())) {
            elements(response).forEach(element -> values.add(element.toString()));
        }
        return values;
    }

    private static void observed(List<Datum> micro, List<String> into) {
        if (micro.size() == 3) elements(micro.get(2)).forEach(element -> into.add(micro.get(1) + "=" + element));
        if (micro.size() == 2 && micro.get(1) instanceof Datum.Fields logs) {
            logs.fields().forEach((key, polled) -> elements(polled).forEach(pair -> into.add(key + "=" + last(pair))));
        }
    }

    /**
     * Returns the micro-operations of a transaction, such as {@code [r x nil]}; none if the value is no transaction.
     */
    public static List<List<Datum>> micros(Datum value) {
        if (!(value instanceof Datum.Items parts)) return List.of();
        List<List<Datum>> micros = new ArrayList<>();
        for (Datum part : parts.items()) {
            if (!(part instanceof Datum.Items micro) || micro.items().isEmpty()) return List.of();
            String f = micro.items().get(0).toString();
            if (!MICRO_READS.contains(f) && !MICRO_WRITES.contains(f) && !f.equals("d") && !f.equals("delete")) {
                return List.of();
            }
            micros.add(micro.items());
        }
        return micros;
    }

    public static boolean isMicroRead(List<Datum> micro) {
        return MICRO_READS.contains(micro.get(0).toString());
    }

    public static boolean isMicroWrite(List<Datum> micro) {
        return micro.size() == 3 && MICRO_WRITES.contains(micro.get(0).toString());
    }

    private static List<Datum> elements(Datum value) {
        return value instanceof Datum.Items several
                ? several.items()
                : value.equals(Datum.NIL) ? List.of() : List.of(value);
    }

    /** The value of {@code [offset value]}, {@code [version value]} and {@code [old new]}. */
    private static Datum last(Datum value) {
        return value instanceof Datum.Items pair && pair.items().size() == 2
                ? last(pair.items().get(1))
                : value;
    }

    /** Collects the maps with a key and a value, as etcd's puts and key-value pairs are. */
    private static void keyValues(Datum value, List<String> into) {
        if (value instanceof Datum.Items items) items.items().forEach(item -> keyValues(item, into));
        if (!(value instanceof Datum.Fields map)) return;
        if (map.field("value") instanceof Datum.Scalar held) into.add(map.field("key") + "=" + held);
        else map.fields().values().forEach(field -> keyValues(field, into));
    }
}
