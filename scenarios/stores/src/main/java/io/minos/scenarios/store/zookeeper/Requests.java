package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Seen;
import io.minos.checker.workload.shape.RawBytes;
import io.minos.client.operation.Answer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * An action as requests to one server, and their answers as the action's. A change says what it supposes to be there. If that is so no longer, it was refused and has done
 * nothing, and is tried anew with what is there now, as long as there is time.
 *
 * <p>The key {@code s/0/15} is the znode {@code /s:0/15}: a range of keys is a few znodes with all their children.
 */
final class Requests {
    private static final int ANY_VERSION = -1;
    /** An answer has a megabyte at the most. */
    private static final int KEYS_AT_ONCE = 500;

    /** So often a range is read in one request before it is read in parts, if its keys keep changing. */
    private static final int SNAPSHOT_ATTEMPTS = 3;

    private final Session session;
    private final LongUnaryOperator leaseOfSession;

    Requests(Session session, LongUnaryOperator leaseOfSession) {
        this.session = session;
        this.leaseOfSession = leaseOfSession;
    }

    /** @throws CallFailedException there is none */
    Answer answer(Action asked) {
        if (asked instanceof Action.Read read) {
            return told(new Action.Read(
                    read.key(),
                    read.serializable(),
                    seen(List.of(read.key()), read.serializable()).get(read.key())));
        } else if (asked instanceof Action.Write write) {
            txn(new Action.Txn(List.of(new Action.Micro.Write(write.key(), write.value()))));
            return told(write);
        } else if (asked instanceof Action.Cas cas) {
            return cas(cas);
        } else if (asked instanceof Action.Txn txn
                && txn.micros().stream().noneMatch(Action.Micro.Delete.class::isInstance)) {
            return told(txn(txn));
        } else if (asked instanceof LeaseAction.Put put) {
            putEphemeral(put);
            return told(put);
        } else if (asked instanceof LeaseAction.KeepAlive renewal) {
            catchUp();
            return new Answer(new LeaseAction.KeepAlive(
                    renewal.lease(), session.identity().timeoutMillis() / 1_000L));
        } else if (asked instanceof Action.Range range) {
            return range(range);
        }
        throw new IllegalArgumentException("ZooKeeper is not asked for " + asked.f());
    }

    /** A zxid begins with the number of the leader's epoch. */
    private Answer told(Action action) {
        return new Answer(action, new Event.Facts(session.zxid(), session.zxid() >>> Integer.SIZE, null));
    }

    private Answer cas(Action.Cas cas) {
        while (true) {
            Seen seen = seen(List.of(cas.key()), false).get(cas.key());
            // A refusal has the zxid of this read, since the key may change before the next request.
            Answer refusal = told(new Action.Cas(cas.key(), cas.expect(), cas.value(), false, seen));
            boolean holds = Objects.equals(seen.value(), cas.expect());
            Optional<Seen> supposed = holds ? Optional.of(seen) : outdated(seen, cas.expect());
            if (supposed.isPresent() && made(List.of(put(cas.key(), cas.value(), supposed.get(), true)))) {
                return told(new Action.Cas(cas.key(), cas.expect(), cas.value(), true, null));
            } else if (!holds) {
                return refusal;
            }
        }
    }

    /**
     * Returns a former state of a key that does not have the expected value. The change is sent with that state, and
     * counts as a success if the server takes it. Otherwise only a race would test the server's comparison.
     */
    private static Optional<Seen> outdated(Seen seen, @Nullable String expected) {
        return expected == null
                ? Optional.of(Seen.MISSING)
                : Optional.ofNullable(seen.kv())
                        .filter(kv -> version(kv) > 0)
                        .map(kv -> new Seen(new Kv(kv.key(), expected, kv.create(), 0, kv.version() - 1, 0)));
    }

    /** Sends a transaction's writes behind the check of an outdated version, and returns whether they were made. */
    private boolean madeDespiteGuard(Action.Txn txn, Map<String, String> written, Map<String, Seen> before) {
        List<Op> changes = new ArrayList<>();
        txn.guards().stream()
                .filter(guard -> !guard.holds(before.get(guard.key())))
                .flatMap(guard -> Stream.ofNullable(before.get(guard.key()).kv()))
                .filter(kv -> version(kv) > 0)
                .findFirst()
                .ifPresent(kv -> changes.add(Op.check(path(kv.key()), version(kv) - 1)));
        if (changes.isEmpty() || written.isEmpty()) {
            return false;
        }
        written.forEach((key, value) -> changes.add(put(key, value, before.get(key), false)));
        return made(changes);
    }

    private void putEphemeral(LeaseAction.Put put) {
        byte[] data = RawBytes.of(put.value());
        Op create = Op.create(path(put.key()), data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Op update = Op.setData(path(put.key()), data, ANY_VERSION);
        boolean done = false;
        while (!done) {
            done = made(List.of(create)) || made(List.of(update));
        }
    }

    /** What is read is part of what the changes suppose, so that all of it is true at one moment. */
    private Action.Txn txn(Action.Txn txn) {
        List<Action.Micro> asked = txn.micros();
        Set<String> read = asked.stream()
                .filter(Action.Micro.Read.class::isInstance)
                .map(Action.Micro::key)
                .collect(Collectors.toSet());
        Map<String, String> written = asked.stream()
                .filter(Action.Micro.Write.class::isInstance)
                .map(Action.Micro.Write.class::cast)
                .collect(Collectors.toMap(Action.Micro.Write::key, Action.Micro.Write::value));
        while (true) {
            Map<String, Seen> before =
                    seen(asked.stream().map(Action.Micro::key).distinct().toList(), !written.isEmpty());
            List<Op> changes = new ArrayList<>();
            boolean guardsHold = txn.guards().stream().allMatch(guard -> guard.holds(before.get(guard.key())));
            if (!guardsHold && madeDespiteGuard(txn, written, before)) {
                return txn.response(true, told(asked, before));
            }
            before.forEach((key, seen) -> changes.addAll(
                    guardsHold && written.containsKey(key)
                            ? List.of(put(key, written.get(key), seen, read.contains(key)))
                            : unchanged(key, seen)));
            if (written.isEmpty() || made(changes)) {
                return txn.response(guardsHold, told(txn.branch(guardsHold), before));
            }
        }
    }

    /** Each part sees the writes before it. */
    private static List<Action.Micro> told(List<Action.Micro> asked, Map<String, Seen> before) {
        Map<String, Seen> now = new HashMap<>(before);
        List<Action.Micro> told = new ArrayList<>();
        for (Action.Micro micro : asked) {
            if (micro instanceof Action.Micro.Write write) {
                now.put(write.key(), new Seen(new Kv(write.key(), write.value())));
            }
            told.add(
                    micro instanceof Action.Micro.Read
                            ? new Action.Micro.Read(micro.key(), now.get(micro.key()))
                            : micro);
        }
        return told;
    }

    /** @param unchanged whether what was seen must still be there; otherwise any value may be */
    private static Op put(String key, String value, Seen seen, boolean unchanged) {
        Kv kv = seen.kv();
        byte[] data = RawBytes.of(value);
        return kv == null
                ? create(path(key), data)
                : Op.setData(path(key), data, unchanged ? version(kv) : ANY_VERSION);
    }

    /** Nothing can check that a key is missing, but only then can it be made. */
    private static List<Op> unchanged(String key, Seen seen) {
        Kv kv = seen.kv();
        return kv == null
                ? List.of(create(path(key), new byte[0]), Op.delete(path(key), ANY_VERSION))
                : List.of(Op.check(path(key), version(kv)));
    }

    private static Op create(String path, byte[] data) {
        return Op.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Whether these changes were made. If a key could not be put anywhere, the next attempt will find the place for it. */
    private boolean made(List<Op> changes) {
        Code answer = session.change(changes).orElseThrow();
        if (answer == Code.NONODE) {
            Set<String> parents = changes.stream()
                    .filter(Op.Create.class::isInstance)
                    .map(Op::getPath)
                    .map(path -> path.substring(0, path.lastIndexOf('/')))
                    .collect(Collectors.toSet());
            parents.forEach(
                    parent -> session.ask(List.of(create(parent, new byte[0]))).orElseThrow());
        }
        return answer == Code.OK;
    }

    /**
     * These keys at one moment, in this order.
     *
     * @param own whether the server's own state will do, which may be old
     */
    private Map<String, Seen> seen(Collection<String> keys, boolean own) {
        if (!own) {
            catchUp();
        }
        List<OpResult> results = session.ask(
                        keys.stream().map(key -> Op.getData(path(key))).toList())
                .orElseThrow();
        Map<String, Seen> seen = new LinkedHashMap<>();
        for (String key : keys) {
            seen.put(
                    key,
                    results.get(seen.size()) instanceof OpResult.GetDataResult found
                            ? new Seen(kv(key, found))
                            : Seen.MISSING);
        }
        return seen;
    }

    /** Has the cluster agree on a change that changes nothing: the server that tells of it has all earlier ones. A sync asks a leader who may have been replaced. */
    private void catchUp() {
        session.ask(List.of(Op.check("/", ANY_VERSION))).orElseThrow();
    }

    /**
     * A range has a revision only if one request has read it. What a server has by itself is the store as it was at its newest change, since only ephemeral
     * nodes are ever deleted; that is how servers are compared.
     */
    private Answer range(Action.Range range) {
        if (!range.serializable()) {
            catchUp();
        }
        List<String> keys = keys(range.prefix());
        for (int attempt = 0;
                !range.serializable() && keys.size() <= KEYS_AT_ONCE && attempt < SNAPSHOT_ATTEMPTS;
                attempt++) {
            Optional<List<Kv>> whole = snapshot(range.prefix(), keys);
            if (whole.isPresent()) {
                return told(new Action.Range(
                        range.prefix(), false, whole.get(), whole.get().size()));
            }
            keys = keys(range.prefix());
        }
        List<Kv> kvs = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
            seen(keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE)), true).values().stream()
                    .filter(seen -> !seen.missing())
                    .map(Seen::kv)
                    .forEach(kvs::add);
        }
        long revision = range.serializable() && kvs.stream().allMatch(kv -> kv.lease() == 0)
                ? kvs.stream().mapToLong(Kv::mod).max().orElse(0)
                : 0;
        return new Answer(
                new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size()),
                new Event.Facts(revision, 0, null));
    }

    /** Reads these keys in one request, which also lists the range; empty if the range has other keys by then. */
    private Optional<List<Kv>> snapshot(String prefix, List<String> keys) {
        List<String> parents = parents(prefix, children(List.of("")).get(0));
        List<Op> requests = Stream.concat(
                        Stream.concat(Stream.of(""), parents.stream()).map(parent -> Op.getChildren("/" + parent)),
                        keys.stream().map(key -> Op.getData(path(key))))
                .toList();
        List<OpResult> results = session.ask(requests).orElseThrow();
        List<List<String>> listed = results.subList(0, 1 + parents.size()).stream()
                .map(Requests::names)
                .toList();
        boolean complete = parents.containsAll(parents(prefix, listed.get(0)))
                && new HashSet<>(keys).containsAll(keys(prefix, parents, listed.subList(1, listed.size())));
        return Optional.of(kvs(keys, results.subList(listed.size(), results.size())))
                .filter(kvs -> complete);
    }

    /** Returns those of the keys that the results of their reads show. */
    List<Kv> kvs(List<String> keys, List<OpResult> results) {
        return IntStream.range(0, keys.size())
                .filter(i -> results.get(i) instanceof OpResult.GetDataResult)
                .mapToObj(i -> kv(keys.get(i), (OpResult.GetDataResult) results.get(i)))
                .toList();
    }

    /** Returns all keys with this prefix, in order. */
    List<String> keys(String prefix) {
        List<String> parents = parents(prefix, children(List.of("")).get(0));
        return keys(prefix, parents, children(parents));
    }

    private static List<String> parents(String prefix, List<String> all) {
        return all.stream()
                .filter(parent ->
                        key("/" + parent + "/").startsWith(prefix) || prefix.startsWith(key("/" + parent + "/")))
                .toList();
    }

    private static List<String> keys(String prefix, List<String> parents, List<List<String>> children) {
        return IntStream.range(0, parents.size())
                .boxed()
                .flatMap(i -> children.get(i).stream().map(child -> key("/" + parents.get(i) + "/" + child)))
                .filter(key -> key.startsWith(prefix))
                .sorted()
                .toList();
    }

    private List<List<String>> children(List<String> parents) {
        return parents.isEmpty()
                ? List.of()
                : session
                        .ask(parents.stream()
                                .map(parent -> Op.getChildren("/" + parent))
                                .toList())
                        .orElseThrow()
                        .stream()
                        .map(Requests::names)
                        .toList();
    }

    private static List<String> names(OpResult result) {
        return result instanceof OpResult.GetChildrenResult found ? found.getChildren() : List.of();
    }

    static String key(String path) {
        int slash = path.lastIndexOf('/');
        int end = slash > 0 ? slash : path.length();
        return path.substring(1, end).replace(':', '/') + path.substring(end);
    }

    /** @param key with a slash, as all keys of workloads are */
    static String path(String key) {
        int slash = key.lastIndexOf('/');
        return "/" + key.substring(0, slash).replace('/', ':') + key.substring(slash);
    }

    /** Versions of znodes begin with 0. */
    private Kv kv(String key, OpResult.GetDataResult found) {
        Stat stat = found.getStat();
        return new Kv(
                key,
                RawBytes.text(found.getData()),
                stat.getCzxid(),
                stat.getMzxid(),
                stat.getVersion() + 1L,
                leaseOfSession.applyAsLong(stat.getEphemeralOwner()));
    }

    private static int version(Kv kv) {
        return Math.toIntExact(kv.version() - 1);
    }
}
