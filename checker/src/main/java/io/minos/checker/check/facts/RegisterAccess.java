package io.minos.checker.check.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one operation observed of a register and wrote to it, by values alone. A null value is the missing key.
 *
 * @param condition what the register must have held, in terms of {@code expected}, if the operation took effect
 * @param writes whether the operation changes the register if it takes effect
 */
public record RegisterAccess(
        Operation operation,
        String key,
        Condition condition,
        @Nullable String expected,
        boolean writes,
        @Nullable String written) {
    public enum Condition {
        NONE,
        EQUAL,
        DIFFERENT
    }

    /** The accesses of a history by key, each in order of invocation. */
    private record ByKey(Map<String, List<RegisterAccess>> accesses) {}

    /** Returns the accesses to the registers. Failed operations, ranges and serializable reads are left out. */
    public static Map<String, List<RegisterAccess>> byKey(History history) {
        return history.derived(ByKey.class, whole -> {
                    Map<String, List<RegisterAccess>> accesses = new LinkedHashMap<>();
                    for (Operation operation : Workloads.of(whole).registers().operations()) {
                        of(operation)
                                .ifPresent(access -> accesses.computeIfAbsent(access.key, absent -> new ArrayList<>())
                                        .add(access));
                    }
                    return new ByKey(accesses);
                })
                .accesses();
    }

    /** Returns all accesses of an operation. A range reads each of these keys that is under its prefix. */
    public static List<RegisterAccess> all(Operation operation, Keys keys) {
        List<RegisterAccess> accesses = new ArrayList<>();
        if (operation.ok() && operation.action() instanceof Action.Range range && range.kvs() != null) {
            Map<String, String> values = new HashMap<>();
            range.kvs().stream().filter(kv -> keys.contains(kv.key())).forEach(kv -> values.put(kv.key(), kv.value()));
            keys.under(range.prefix())
                    .forEach(key -> accesses.add(
                            new RegisterAccess(operation, key, Condition.EQUAL, values.get(key), false, null)));
        } else if (!operation.failed() && operation.action() instanceof Action.Txn txn) {
            for (Action.Micro micro : txn.micros()) {
                var nothing = new RegisterAccess(operation, micro.key(), Condition.NONE, null, false, null);
                accesses.add(
                        micro instanceof Action.Micro.Read read
                                ? nothing.seeing(read.seen())
                                : nothing.writing(micro instanceof Action.Micro.Write write ? write.value() : null));
            }
        } else {
            of(operation).ifPresent(accesses::add);
        }
        return accesses;
    }

    public static Optional<RegisterAccess> of(Operation operation) {
        if (operation.failed()
                || operation.action().serializable()
                || !(operation.action() instanceof Action.OfKey action)) {
            return Optional.empty();
        }
        var nothing = new RegisterAccess(operation, action.key(), Condition.NONE, null, false, null);
        RegisterAccess access = nothing;
        if (action instanceof Action.Read read) {
            access = nothing.seeing(read.seen());
        } else if (action instanceof Action.Write write) {
            access = nothing.seeing(write.prev()).writing(write.value());
        } else if (action instanceof Action.Delete delete) {
            access = nothing.deleting(delete);
        } else if (action instanceof Action.Cas cas) {
            access = Boolean.FALSE.equals(cas.succeeded())
                    ? nothing.requiring(Condition.DIFFERENT, cas.expect()).seeing(cas.seen())
                    : nothing.requiring(Condition.EQUAL, cas.expect()).writing(cas.value());
        }
        return access.writes || access.condition != Condition.NONE ? Optional.of(access) : Optional.empty();
    }

    private RegisterAccess deleting(Action.Delete delete) {
        if (delete.deleted() == null) return writing(null);
        if (delete.deleted() == 0) return requiring(Condition.EQUAL, null);
        Seen previous = delete.prev() == null || delete.prev().missing() ? null : delete.prev();
        return requiring(Condition.DIFFERENT, null).seeing(previous).writing(null);
    }

    private RegisterAccess seeing(@Nullable Seen seen) {
        return seen == null ? this : requiring(Condition.EQUAL, seen.value());
    }

    public RegisterAccess requiring(Condition required, @Nullable String value) {
        return new RegisterAccess(operation, key, required, value, writes, written);
    }

    private RegisterAccess writing(@Nullable String value) {
        return new RegisterAccess(operation, key, condition, expected, true, value);
    }

    /** Returns whether a response proves that the register held {@link #expected}. */
    public boolean observes() {
        return operation.ok() && condition == Condition.EQUAL;
    }

    public boolean isAcknowledgedWrite() {
        return writes && operation.ok();
    }

    /** A delete that found nothing on one replica may still leave a tombstone for the others. */
    public boolean mayDelete() {
        return operation.action() instanceof Action.Delete;
    }

    /** Returns the write of each value, or nothing if a value is written twice and reads are thus ambiguous. */
    public static Optional<Map<String, RegisterAccess>> writers(List<RegisterAccess> ofKey) {
        Map<String, RegisterAccess> writers = new HashMap<>();
        for (RegisterAccess access : ofKey) {
            if (access.written != null && writers.put(access.written, access) != null) return Optional.empty();
        }
        return Optional.of(writers);
    }

    public static String inWords(@Nullable String value) {
        return value == null ? "missing" : value;
    }
}
