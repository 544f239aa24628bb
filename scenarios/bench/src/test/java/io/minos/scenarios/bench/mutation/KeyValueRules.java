package io.minos.scenarios.bench.mutation;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.checker.history.Values;
import io.minos.checker.history.WatchStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The mutations of Minos's own history format. A field without a rule of its own is changed by its type, unconditionally, so a
 * new field shows up as a survivor until a check judges it or the tests list it as not guaranteed.
 */
final class KeyValueRules implements MutationRules {
    /** Appended to a text, it makes one that no request contains. */
    static final String CHANGED = "~changed";
    /** Added to a number, it makes one that no history of a benchmark reaches. */
    static final long FAR = 1_000_000;

    private final History history;
    private final KnownWrites writes;
    private final HeaderRules headers;
    private final WatchRules watches;
    private final ClusterRules cluster;
    private final ServiceRules services;
    private final ApiCallRules calls;
    private final AuthCallRules auth;

    KeyValueRules(History history) {
        this.history = history;
        writes = new KnownWrites(history);
        headers = new HeaderRules(history, writes);
        cluster = new ClusterRules(history);
        services = new ServiceRules(history);
        calls = new ApiCallRules(history, writes);
        watches = new WatchRules(history, writes, headers, calls);
        auth = new AuthCallRules(history);
    }

    @Override
    public Optional<Object> body(Event response, Operation operation) {
        if (response.f().equals(F.WATCH_RESPONSE)) return Optional.of(new Values().message(response));
        return operation.action() instanceof Action.Other ? Optional.empty() : Optional.of(operation.action());
    }

    @Override
    public List<HistoryMutation> mutations(FieldSite site, RandomGenerator random) {
        Operation operation = site.operation();
        if (site.within(WatchStream.WatchEvent.class)
                .filter(event -> !watches.isCertain(site, event))
                .isPresent()) return List.of();
        Optional<List<HistoryMutation>> ofService = services.mutations(site);
        if (ofService.isPresent()) return ofService.get();
        if (site.field().startsWith("Kv.")) return kv(site, site.parent(Kv.class));
        if (site.field().startsWith("Facts.")) return headers.mutations(site);
        Optional<List<HistoryMutation>> ofAuth = auth.mutations(site);
        if (ofAuth.isPresent()) return ofAuth.get();
        if (operation.action() instanceof ApiCall) return calls.mutations(site, random);
        if (site.value() instanceof Seen seen) return seen(site, seen);
        return switch (site.field()) {
            case "Event.type" ->
                site.event().f().equals(F.WATCH_RESPONSE)
                        ? watches.dropResponse(site)
                        : when(writes.isObserved(operation), site.to("ok to fail", Event.Type.FAIL));
            // A response may leave this flag out, and then the request's counts.
            case "Read.serializable", "ReadAt.serializable", "Range.serializable" ->
                when(!operation.action().serializable(), site.to("flipped", true));
            case "Compact.physical" -> when(!site.parent(Action.Compact.class).physical(), site.to("flipped", true));
            case "Range.kvs" -> range(site, site.parent(Action.Range.class), random);
            case "Txn.micros" -> micros(site, site.parent(Action.Txn.class).micros(), random);
            case "Delete.deleted", "Release.deleted" -> deleted(site);
            case "Cas.succeeded", "GuardedWrite.succeeded" -> succeeded(site);
            case "CounterRead.value" -> List.of(site.to("far", site.number() + FAR));
            case "Elements.elements" ->
                elements(site, site.parent(ObjectAction.Elements.class).elements());
            // A select that misses a row may be correct, if the insert was concurrent.
            case "Rows.rows" ->
                site.value() instanceof List<?> rows && !rows.isEmpty()
                        ? List.of(site.to("duplicated", duplicated(rows, 0)))
                        : List.of();
            // An indeterminate transfer could make up for it.
            case "Transfer.succeeded" ->
                history.operations(ObjectAction.Transfer.class).stream().anyMatch(Operation::indefinite)
                        ? List.of()
                        : byType(site);
            case "Try.entered" ->
                when(
                        hasOneTry(site),
                        site.to("flipped", !site.parent(LockAction.Try.class).entered()));
            case "Try.create" -> hasOneTry(site) ? site.offByOne() : List.of();
            default ->
                watches.mutations(site, random)
                        .or(() -> cluster.mutations(site, random))
                        .orElseGet(() -> byType(site));
        };
    }

    static List<HistoryMutation> byType(FieldSite site) {
        Object value = site.value();
        if (value instanceof String text) return List.of(site.to("changed", text + CHANGED));
        if (value instanceof Boolean flag) return List.of(site.to("flipped", !flag));
        if (value instanceof Long) return site.offByOne();
        return value instanceof List<?> list && !list.isEmpty()
                ? List.of(site.to("dropped", without(list, 0)))
                : List.of();
    }

    /** A read that misses an element may be correct, if the append was concurrent. */
    private static List<HistoryMutation> elements(FieldSite site, List<String> elements) {
        return elements.isEmpty() ? List.of() : List.of(site.to("duplicated", duplicated(elements, 0)));
    }

    private boolean hasOneTry(FieldSite site) {
        LockAction.Try attempt = site.parent(LockAction.Try.class);
        return writes.hasNoIndeterminateWrite(attempt.key())
                && (attempt.entered() || attempt.create() != site.operation().revision());
    }

    private List<HistoryMutation> kv(FieldSite site, Kv kv) {
        boolean deletion = site.within(WatchStream.WatchEvent.class)
                .filter(event -> event.delete() && !site.path().contains(".prev."))
                .isPresent();
        boolean exact = writes.isSettled(kv.key()) || !deletion && writes.isCorroborated(kv);
        String name = site.field().substring("Kv.".length());
        if (name.equals("value")) return byType(site);
        if (name.equals("key")) {
            // The history keeps only the value and the mod revision of what a transaction reads.
            if (site.within(Action.Txn.class).isPresent()) return List.of();
            return List.of(site.to("changed", kv.key() + CHANGED), site.to("outside", CHANGED + "/" + kv.key()));
        }
        if (deletion && !name.equals("mod")) return List.of(site.to("set in a deletion", 1L));
        if (name.equals("lease")) {
            return kv.version() == 0
                    ? List.of()
                    : List.of(kv.lease() == 0 ? site.to("never granted", FAR) : site.to("removed", 0L));
        }
        if (site.number() == 0) return List.of();
        if (name.equals("mod")) {
            boolean known = deletion
                    ? exact
                    : writes.acknowledgedWrite(kv.key(), kv.value()).isPresent();
            return known ? site.offByOne() : when(site.operation().revision() > 0, site.to("far", kv.mod() + FAR));
        }
        return exact ? site.offByOne() : List.of(site.to("far", site.number() + FAR), site.to("zero", 0L));
    }

    private List<HistoryMutation> seen(FieldSite site, Seen seen) {
        Operation operation = site.operation();
        Action action = operation.action();
        Kv kv = seen.kv();
        if (action instanceof LockAction.Try) return when(kv != null, site.to("missing", Seen.MISSING));
        String key = site.within(Action.Micro.class).map(Action.Micro::key).orElseGet(() -> key(action));
        long revision = action instanceof Action.ReadAt read ? read.revision() : operation.revision();
        List<HistoryMutation> mutations = new ArrayList<>();
        if (kv == null) mutations.add(site.to("phantom", new Seen(new Kv(key, CHANGED))));
        else if (writes.mustExist(kv, operation, revision)) mutations.add(site.to("missing", Seen.MISSING));
        writes.overwritten(key, operation, revision)
                .filter(old -> !old.value().equals(seen.value()))
                .ifPresent(old -> mutations.add(site.to(
                        "stale",
                        new Seen(action instanceof Action.Txn ? new Kv(key, old.value(), 0, old.mod(), 0, 0) : old))));
        return mutations;
    }

    private static String key(Action action) {
        if (action instanceof Action.ReadAt read) return read.key();
        if (action instanceof LockAction.GuardedRead read) return read.key();
        return action instanceof LockAction.GuardedWrite write ? write.key() : ((Action.OfKey) action).key();
    }

    /** The count follows the list, so that it does not give the mutation away. */
    private List<HistoryMutation> range(FieldSite site, Action.Range range, RandomGenerator random) {
        List<Kv> kvs = Objects.requireNonNull(range.kvs());
        if (kvs.isEmpty()) return List.of();
        int at = random.nextInt(kvs.size());
        Kv kv = kvs.get(at);
        Operation operation = site.operation();
        List<HistoryMutation> mutations =
                new ArrayList<>(List.of(counted(site, "duplicated", range, duplicated(kvs, at))));
        if (writes.mustExist(kv, operation, operation.revision()) || isComparedWithOthers(operation, range)) {
            mutations.add(counted(site, "dropped", range, without(kvs, at)));
        }
        writes.overwritten(kv.key(), operation, operation.revision())
                .filter(old -> !old.value().equals(kv.value()))
                .ifPresent(old -> mutations.add(site.to(
                        "stale",
                        kvs.stream().map(one -> one.equals(kv) ? old : one).toList())));
        if (at > 0 && kv.version() > 0) mutations.add(site.to("swapped", swapped(kvs, at - 1, at)));
        return mutations;
    }

    /** Returns whether this is a node's last read of its own state, and another node has one too. */
    private boolean isComparedWithOthers(Operation read, Action.Range range) {
        if (!read.f().equals(F.FINAL_READ) || !range.serializable()) return false;
        List<Operation> alike = history.operations(Action.Range.class).stream()
                .filter(other -> other.ok()
                        && other.f().equals(F.FINAL_READ)
                        && other.action().serializable()
                        && ((Action.Range) other.action()).prefix().equals(range.prefix()))
                .toList();
        return alike.stream().anyMatch(other -> !Objects.equals(other.node(), read.node()))
                && alike.stream()
                        .noneMatch(other -> Objects.equals(other.node(), read.node()) && other.index() > read.index());
    }

    private static HistoryMutation counted(FieldSite site, String edit, Action.Range range, List<Kv> kvs) {
        Event event = site.event();
        Action.Range changed = new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size());
        return new HistoryMutation(
                site.field(),
                site.path(),
                edit,
                site.operation().index(),
                event.index(),
                Optional.of(new Event(
                        event.index(),
                        event.timeNanos(),
                        event.process(),
                        event.node(),
                        event.type(),
                        event.f(),
                        changed,
                        event.error(),
                        event.facts())));
    }

    private static List<HistoryMutation> micros(FieldSite site, List<Action.Micro> micros, RandomGenerator random) {
        int at = random.nextInt(micros.size());
        List<HistoryMutation> mutations = new ArrayList<>(
                List.of(site.to("dropped", without(micros, at)), site.to("duplicated", duplicated(micros, at))));
        if (at > 0 && !micros.get(at).key().equals(micros.get(at - 1).key())) {
            mutations.add(site.to("swapped", swapped(micros, at - 1, at)));
        }
        return mutations;
    }

    private List<HistoryMutation> deleted(FieldSite site) {
        if (site.value() == null) return List.of();
        Operation operation = site.operation();
        boolean hasPrev = operation.action() instanceof Action.Delete delete && delete.prev() != null;
        boolean impossible = hasPrev
                || site.number() == 0 && writes.owner(operation.revision()).isPresent();
        return Stream.concat(
                        Stream.of(site.to("two", 2L)), when(impossible, site.to("flipped", 1 - site.number())).stream())
                .toList();
    }

    private List<HistoryMutation> succeeded(FieldSite site) {
        Operation operation = site.operation();
        if (Boolean.TRUE.equals(site.value())) return when(writes.isObserved(operation), site.to("to false", false));
        boolean impossible = writes.owner(operation.revision()).isPresent()
                || operation.action() instanceof Action.Cas cas
                        && cas.expect() != null
                        && writes.isOverwritten(cas.key(), cas.expect(), operation, 0);
        return when(impossible, site.to("to true", true));
    }

    static List<HistoryMutation> when(boolean impossible, HistoryMutation mutation) {
        return impossible ? List.of(mutation) : List.of();
    }

    static <T> List<T> without(List<T> list, int at) {
        List<T> copy = new ArrayList<>(list);
        copy.remove(at);
        return copy;
    }

    static <T> List<T> duplicated(List<T> list, int at) {
        List<T> copy = new ArrayList<>(list);
        copy.add(at, list.get(at));
        return copy;
    }

    static <T> List<T> swapped(List<T> list, int one, int other) {
        List<T> copy = new ArrayList<>(list);
        Collections.swap(copy, one, other);
        return copy;
    }
}
