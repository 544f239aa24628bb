package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Effects.Change;
import io.minos.checker.history.Effects.Subject;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an operation asked for and, when it is ok, what it was answered. Parts that only an answer has are null otherwise,
 * and where the client did not ask for them.
 *
 * <p>Its record is all that a new one needs: {@link Name} says its f, and the components are its JSON, in their order, and its words.
 */
public sealed interface Action extends Value
        permits Action.OfKey, Action.Txn, Action.Range, Action.Compact, Action.Watch, Action.ReadAt, Action.Administration, Action.Other, LeaseAction, LockAction,
        ApiCall, AuthCall, ElectionAction, ObjectAction, WorkloadAction, CustomAction {
    /** What the history calls an action, as {@link Event#f()}, or a component, if not by its own name. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Name {
        /** The usual one first. */
        String[] value();
    }

    /** A component that only an answer has. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Answer {
        /** Whether an {@code ok} without it is a damaged history. A new component is optional: older histories lack it. */
        boolean required() default false;
    }

    /** A component that is left out unless it is true, a text or list that is not empty, or a record that is not null. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Flag {}

    /** Its usual name in the history. */
    default String f() {
        return Form.of(getClass()).names().get(0);
    }

    /** Whether it asks for a member's own state, which may be old. */
    default boolean serializable() {
        return false;
    }

    /** Returns what the action requests, changes and shows. Every action but {@link Other} states its effects. */
    default Effects effects() {
        return Effects.UNKNOWN;
    }

    /** Returns whether it certainly changes nothing, so that any error means that nothing happened. */
    default boolean readOnly() {
        return effects().change() == Change.READ_ONLY;
    }

    /** Returns the first key or prefix that it names, which identifies its workload; empty if it names none. */
    default String firstKey() {
        List<String> keys = effects().keys();
        return keys.isEmpty() ? "" : keys.get(0);
    }

    /** It in words: the name, what was asked and, after an arrow, what was answered. */
    default String says() {
        return Form.says(this);
    }

    /** Reads or changes one key as it is. */
    sealed interface OfKey extends Action {
        String key();

        @Override
        default String firstKey() {
            return key();
        }
    }

    @Name(F.READ)
    record Read(String key, @Flag boolean serializable, @Answer(required = true) @Name("kv") @Nullable Seen seen) implements OfKey {
        public Read(String key) {
            this(key, false);
        }

        public Read(String key, boolean serializable) {
            this(key, serializable, null);
        }

        @Override
        public Effects effects() {
            return Effects.read(key, seen);
        }
    }

    /** An element of a set ({@code add}) is a key of its own, written once. */
    @Name({F.WRITE, F.ADD})
    record Write(String key, String value, @Answer @Nullable Seen prev) implements OfKey {
        public Write(String key, String value) {
            this(key, value, null);
        }

        @Override
        public Effects effects() {
            return Effects.write(new Effects.Write(key, value), Change.CERTAIN, prev);
        }

        @Override
        public String says() {
            return "write " + key + "=" + value;
        }
    }

    @Name(F.DELETE)
    record Delete(String key, @Answer @Nullable Long deleted, @Answer @Nullable Seen prev) implements OfKey {
        public Delete(String key) {
            this(key, null, null);
        }

        @Override
        public Effects effects() {
            return Effects.write(new Effects.Write(key, null), Change.ofDeletion(deleted), prev);
        }

        @Override
        public String says() {
            return "delete " + key + (deleted == null ? "" : " → " + deleted + " deleted");
        }
    }

    /**
     * A compare that failed is an answer.
     *
     * @param expect null: expects the key to be missing
     * @param seen what was there, when it did not succeed
     */
    @Name(F.CAS)
    record Cas(String key, @Nullable String expect, String value, @Answer(required = true) @Nullable Boolean succeeded, @Answer @Name("kv") @Nullable Seen seen) implements OfKey {
        public Cas(String key, @Nullable String expect, String value) {
            this(key, expect, value, null, null);
        }

        @Override
        public Effects effects() {
            return Effects.write(new Effects.Write(key, value), Change.of(succeeded),
                    Boolean.FALSE.equals(succeeded) ? seen : null);
        }

        @Override
        public String says() {
            String words = "cas " + key + " " + (expect == null ? "missing" : expect) + "→" + value;
            if (succeeded == null) return words;
            return words + (succeeded ? " → succeeded" : " → refused" + (seen == null ? "" : ", was " + seen));
        }
    }

    /**
     * A transaction, in which each part sees the writes before it. A {@code guarded-txn} writes only if all its guards
     * hold. It performs its reads in either case, and the response of one that did not succeed has only these, so
     * every response lists exactly what the store did.
     *
     * @param guards the transaction reads each of these keys before it writes anything
     * @param purpose what a workload does with it, for people: {@code transfer 5 from b/0/1 to b/0/2}
     * @param succeeded whether the guards held; null without guards
     */
    @Name({F.TXN, F.GUARDED_TXN})
    record Txn(@Name("ops") List<Micro> micros, @Flag @Name("if") List<Guard> guards, @Flag String purpose,
            @Answer @Nullable Boolean succeeded) implements Action {
        public Txn {
            micros = List.copyOf(micros);
            guards = List.copyOf(guards);
        }

        public Txn(List<Micro> micros) {
            this(micros, List.of(), "", null);
        }

        /** Returns the parts that the store performs, depending on whether the guards hold. */
        public List<Micro> branch(boolean guardsHold) {
            return guardsHold ? micros : micros.stream().filter(Micro.Read.class::isInstance).toList();
        }

        /** Returns the response to this request, given the {@link #branch} with its reads filled in. */
        public Txn response(boolean guardsHold, List<Micro> performed) {
            return new Txn(performed, guards, purpose, guards.isEmpty() ? null : guardsHold);
        }

        @Override
        public String f() {
            return guards.isEmpty() ? F.TXN : F.GUARDED_TXN;
        }

        @Override
        public String firstKey() {
            return micros.isEmpty() ? "" : micros.get(0).key();
        }

        public boolean writes() {
            for (Micro micro : micros) if (!(micro instanceof Micro.Read)) return true;
            return false;
        }

        public boolean reads() {
            for (Micro micro : micros) if (micro instanceof Micro.Read) return true;
            return false;
        }

        @Override
        public Effects effects() {
            String[] keys = new String[micros.size()];
            List<Effects.Write> writes = new ArrayList<>(keys.length);
            List<Kv> shown = new ArrayList<>(keys.length);
            boolean puts = false; // A deletion may find nothing.
            for (int i = 0; i < keys.length; i++) {
                Micro micro = micros.get(i);
                keys[i] = micro.key();
                puts |= micro instanceof Micro.Write;
                if (micro instanceof Micro.Read read) shown.addAll(Effects.shown(read.seen()));
                else writes.add(new Effects.Write(micro.key(), micro instanceof Micro.Write put ? put.value() : null));
            }
            Change change = puts ? Change.CERTAIN : writes.isEmpty() ? Change.READ_ONLY : Change.POSSIBLE;
            return new Effects(Subject.KEYS, List.of(keys), writes, change, writes.size() < micros.size(), shown, false);
        }

        @Override
        public String says() {
            String parts = "txn [" + micros.stream().map(Micro::says).collect(Collectors.joining(", ")) + "]";
            if (guards.isEmpty()) return parts;
            String outcome = succeeded == null ? "" : succeeded ? " → succeeded" : " → conflict";
            return (purpose.isEmpty() ? "" : purpose + outcome + ": ") + parts + " if "
                    + guards.stream().map(Guard::toString).collect(Collectors.joining(", "))
                    + (purpose.isEmpty() ? outcome : "");
        }
    }

    /**
     * The condition that a key has not changed since it was read. Values are unique, so a store may compare either the
     * value or the mod revision.
     *
     * @param value null if the key was missing
     * @param mod 0 if the key was missing, or the store has no revisions
     */
    record Guard(String key, @Nullable String value, long mod) {
        public boolean holds(Seen seen) {
            return Objects.equals(value, seen.value()) && (mod == 0 || seen.mod() == 0 || mod == seen.mod());
        }

        @Override
        public String toString() {
            return key + (value == null ? " is missing" : "=" + value);
        }
    }

    /** Every key that begins with {@code prefix}, without a limit: {@code members} asks for a whole set, {@code final-read} asks each node after the heal. */
    @Name({F.RANGE, F.MEMBERS, F.FINAL_READ})
    record Range(String prefix, @Flag boolean serializable, @Answer(required = true) @Nullable List<Kv> kvs, @Answer(required = true) long count) implements Action {
        public Range(String prefix) {
            this(prefix, false);
        }

        public Range(String prefix, boolean serializable) {
            this(prefix, serializable, null, 0);
        }

        public Range {
            kvs = kvs == null ? null : List.copyOf(kvs);
        }

        @Override
        public String firstKey() {
            return prefix;
        }

        @Override
        public Effects effects() {
            return new Effects(Subject.KEYS, List.of(), List.of(), Change.READ_ONLY, true, kvs == null ? List.of() : kvs, false);
        }

        @Override
        public String says() {
            return "range " + prefix + "*" + (serializable ? " (serializable)" : "") + (kvs == null ? "" : " → " + Quantity.of(count, "key"));
        }
    }

    /** @param physical whether the response waits until the old revisions are gone from the disk */
    @Name(F.COMPACT)
    record Compact(long revision, @Flag boolean physical) implements Action {
        public Compact(long revision) {
            this(revision, false);
        }

        @Override
        public Effects effects() {
            return Effects.onNoKey(Subject.REVISIONS, false);
        }
    }

    /**
     * @param prefix of all keys that it watches
     * @param startRevision 0: from now
     * @param key the first or only key, as {@link ByteText}; empty: it watches the whole prefix
     * @param rangeEnd as in etcd, and as {@link ByteText}; empty: it watches one key
     * @param binary whether the prefix is a key space of {@link ApiCall}s, and so its events are in {@link ByteText}
     * @param id the watch id that the client chose; 0: the server chooses
     * @param askProgress whether the client sends progress requests on the watch's stream
     * @param stream the name of the stream that it shares with other watches; empty: it has one of its own
     * @param readPauseMillis how long at a time the client stops reading that stream
     */
    @Name(F.WATCH)
    record Watch(String watch, String prefix, long startRevision, boolean prevKv, @Flag String key, @Flag String rangeEnd,
            @Flag boolean binary, @Flag boolean noPut, @Flag boolean noDelete, @Flag boolean fragment, @Flag boolean noProgressNotify,
            @Flag long id, @Flag boolean askProgress, @Flag String stream, @Flag long readPauseMillis) implements Action {
        /** A watch of a whole prefix, with progress notifications, on a stream of its own. */
        public Watch(String watch, String prefix, long startRevision, boolean prevKv) {
            this(watch, prefix, startRevision, prevKv, "", "", false, false, false, false, false, 0, false, "", 0);
        }

        public WatchedKeys keys() {
            return new WatchedKeys(prefix, key, rangeEnd);
        }

        @Override
        public Effects effects() {
            return Effects.onNoKey(Subject.STREAM, false);
        }

        @Override
        public String says() {
            return "watch " + keys() + " from " + (startRevision == 0 ? "now" : "revision " + startRevision)
                    + (noPut ? ", without puts" : "") + (noDelete ? ", without deletions" : "") + (fragment ? ", in fragments" : "")
                    + (id == 0 ? "" : ", with id " + id) + (stream.isEmpty() ? "" : ", on stream " + stream);
        }
    }

    /** The key as it was at an old revision; that of the answer's header is the newest. */
    @Name(F.READ_AT)
    record ReadAt(String key, long revision, @Flag boolean serializable, @Answer(required = true) @Name("kv") @Nullable Seen seen) implements Action {
        public ReadAt(String key, long revision, boolean serializable) {
            this(key, revision, serializable, null);
        }

        @Override
        public Effects effects() {
            return Effects.read(key, seen);
        }

        @Override
        public String says() {
            return "read " + key + " at revision " + revision + (serializable ? " (serializable)" : "") + (seen == null ? "" : " → " + seen);
        }
    }

    /** What an operator asks of the cluster: no key is read or changed. */
    sealed interface Administration extends Action
            permits Administration.MemberList, Administration.MemberAdd, Administration.MemberRemove, Administration.MemberPromote,
                    Administration.Alarms, Administration.Disarm, Administration.Defragment, Administration.Leases, MaintenanceAction {
        @Override
        default Effects effects() {
            return Effects.onNoKey(Subject.CLUSTER, false);
        }

        /** What a list holds, in no order; empty: this is no list, or it has no answer. */
        default Optional<Set<?>> listed() {
            return Optional.empty();
        }

        private static Optional<Set<?>> listed(@Nullable List<?> list) {
            return Optional.ofNullable(list).map(HashSet::new);
        }

        @Name(F.MEMBER_LIST)
        record MemberList(@Answer(required = true) @Nullable List<Member> members,
                @Answer @Nullable List<MemberAttributes> attributes) implements Administration {
            public MemberList(@Nullable List<Member> members) {
                this(members, null);
            }

            public MemberList() {
                this(null);
            }

            public MemberList {
                members = members == null ? null : List.copyOf(members);
                attributes = attributes == null ? null : List.copyOf(attributes);
            }

            @Override
            public Optional<Set<?>> listed() {
                return Administration.listed(members);
            }

            @Override
            public String says() {
                return "list the members" + (members == null ? "" : " → " + members.stream().map(Member::toString).sorted().collect(Collectors.joining(", ")));
            }
        }

        /** @param id of the new member, as the answer tells it */
        @Name(F.MEMBER_ADD)
        record MemberAdd(boolean learner, @Answer(required = true) @Nullable String id) implements Administration {
            @Override
            public String says() {
                return "add a " + (learner ? "learner" : "voter") + (id == null ? "" : " → " + id);
            }
        }

        @Name(F.MEMBER_REMOVE)
        record MemberRemove(String id) implements Administration {
            @Override
            public String says() {
                return "remove member " + id;
            }
        }

        /** A learner becomes a voter. */
        @Name(F.MEMBER_PROMOTE)
        record MemberPromote(String id) implements Administration {
            @Override
            public String says() {
                return "promote learner " + id;
            }
        }

        @Name(F.ALARMS)
        record Alarms(@Answer(required = true) @Nullable List<Alarm> alarms) implements Administration {
            public Alarms() {
                this(null);
            }

            public Alarms {
                alarms = alarms == null ? null : List.copyOf(alarms);
            }

            @Override
            public Optional<Set<?>> listed() {
                return Administration.listed(alarms);
            }

            @Override
            public String says() {
                return "list the alarms" + (alarms == null ? "" : alarms.isEmpty() ? " → none" : " → " + alarms.stream().map(Alarm::toString).sorted().collect(Collectors.joining(", ")));
            }
        }

        @Name(F.DISARM)
        record Disarm(String kind, String member, @Answer @Nullable List<Alarm> disarmed) implements Administration {
            public Disarm {
                disarmed = disarmed == null ? null : List.copyOf(disarmed);
            }

            public Disarm(String kind, String member) {
                this(kind, member, null);
            }

            public Disarm(Alarm alarm) {
                this(alarm.kind(), alarm.member());
            }

            public Alarm alarm() {
                return new Alarm(kind, member);
            }

            @Override
            public String says() {
                String answer = disarmed == null || disarmed.equals(List.of(alarm())) ? ""
                        : disarmed.isEmpty() ? " → it was not raised" : " → disarmed " + disarmed.stream().map(Alarm::toString).collect(Collectors.joining(", "));
                return "disarm " + alarm() + answer;
            }
        }

        @Name(F.DEFRAGMENT)
        record Defragment() implements Administration {}

        /** The ids of those that are granted, in hex. */
        @Name(F.LEASES)
        record Leases(@Answer(required = true) @Name("leases") @Nullable List<String> ids) implements Administration {
            public Leases() {
                this(null);
            }

            public Leases {
                ids = ids == null ? null : List.copyOf(ids);
            }

            @Override
            public Optional<Set<?>> listed() {
                return Administration.listed(ids);
            }

            @Override
            public String says() {
                return "list the leases" + (ids == null ? "" : " → " + Quantity.of(ids.size(), "lease"));
            }
        }
    }

    /** @param id in hex, as etcd prints it */
    record Member(String id, @Flag boolean learner) {
        @Override
        public String toString() {
            return id + (learner ? " (learner)" : "");
        }
    }

    /**
     * @param kind {@code NOSPACE} or {@code CORRUPT}
     * @param member whose it is, its id in hex
     */
    record Alarm(String kind, String member) {
        public static final String NOSPACE = "NOSPACE";

        @Override
        public String toString() {
            return kind + " of " + member;
        }
    }

    /** An f this version does not know; it is paired and counted, not judged. A text is what it says, in words. */
    record Other(JsonNode value) implements Action {
        @Override
        public String says() {
            return value.isTextual() ? value.asText() : "";
        }
    }

    /** One part of a transaction. */
    sealed interface Micro {
        String key();

        String says();

        /** @param seen null until it is answered; has the value, and the revision that last changed the key where it is known */
        record Read(String key, @Nullable Seen seen) implements Micro {
            public Read(String key) {
                this(key, null);
            }

            @Override
            public String says() {
                return "read " + key + (seen == null ? "" : " → " + seen);
            }
        }

        record Write(String key, String value) implements Micro {
            @Override
            public String says() {
                return "write " + key + "=" + value;
            }
        }

        record Delete(String key) implements Micro {
            @Override
            public String says() {
                return "delete " + key;
            }
        }
    }
}
