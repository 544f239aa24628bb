package io.minos.checker.check.facts;

import io.minos.checker.history.Effects;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The index of the changes to plain keys in a history. It follows from the operations' {@link Effects} alone. */
public final class Changes {
    /** The last write of one key in an operation; a null value deletes the key. */
    public record Change(Operation operation, String key, @Nullable String value) {}

    private final List<Operation> operations = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();

    private Changes(History history) {
        for (Operation operation : history.operations()) {
            if (!mayMakeRevision(operation)) continue;
            operations.add(operation);
            changes.addAll(requested(operation));
        }
    }

    /** Returns the changes that may have happened, in order of invocation. */
    public static List<Change> of(History history) {
        return history.derived(Changes.class, Changes::new).changes;
    }

    /** Returns the changes that the operation may have made. */
    public static List<Change> of(Operation operation) {
        return operation.mayHaveChanged() ? requested(operation) : List.of();
    }

    /** Returns the operations that may have made a revision, in order of invocation. */
    public static List<Operation> operations(History history) {
        return history.derived(Changes.class, Changes::new).operations;
    }

    /** Returns the watches on plain keys, and not those on a key space that a model of its own judges. */
    public static List<WatchStream> watches(History history) {
        return history.watches().stream().filter(stream -> !stream.watch().binary()).toList();
    }

    /** Returns the changes that the request asks for, whatever its outcome. */
    public static List<Change> requested(Operation operation) {
        Effects effects = operation.effects();
        if (effects.subject() != Effects.Subject.KEYS || effects.writes().isEmpty()) return List.of();
        List<Change> requested = new ArrayList<>(effects.writes().size());
        for (Effects.Write write : effects.writes()) {
            requested.removeIf(change -> change.key().equals(write.key()));
            requested.add(new Change(operation, write.key(), write.value()));
        }
        return requested;
    }

    /** Returns whether the operation certainly made a revision of its own. Objects have no revisions. */
    public static boolean madeRevision(Operation operation) {
        if (!operation.ok()) return false;
        Effects effects = operation.effects();
        return effects.change() == Effects.Change.CERTAIN && effects.subject() != Effects.Subject.OBJECTS;
    }

    /** Returns whether the operation may have made a revision of its own. */
    public static boolean mayMakeRevision(Operation operation) {
        return operation.mayHaveChanged() && operation.effects().subject() != Effects.Subject.OBJECTS;
    }

    /** Returns whether the operation attaches its key to a lease, if it takes effect. */
    public static boolean leases(Operation operation) {
        return operation.effects().writes().stream().anyMatch(write -> write.lease() != null);
    }

    /** Returns the lease that the operation attaches its key to, or 0. */
    public static long lease(Operation operation) {
        for (Effects.Write write : operation.effects().writes()) {
            Long lease = write.lease();
            if (lease != null) return lease;
        }
        return 0;
    }

    /** Passes on every key-value pair that the response shows. */
    public static void shown(Operation operation, Consumer<Kv> consumer) {
        if (operation.ok()) operation.effects().shown().forEach(consumer);
    }
}
