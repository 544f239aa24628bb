package io.minos.scenarios.store;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.scenarios.store.support.ClassPaths;
import io.minos.scenarios.store.support.RunKeys;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store in one class, with a blocking client. Implement {@link #command} and {@link #connect}, and override the
 * requests that the store has. Minos sends only those, and skips the workloads and faults that need others. The
 * defaults of its interfaces can be overridden too, such as {@link #leaderOnly} and {@link #settingRanges}.
 *
 * <p>A request must be sent once, without retries. If it throws a {@link RefusedException} it has failed, and a
 * {@link RequestException} states its outcome. After any other exception it is indeterminate, and its connection is
 * not used again. At the timeout, Minos interrupts the thread and closes the connection. A connection that is
 * still being opened gets 10 s more, and serves the next request.
 * Many threads call the store, and a connection has one request at a time.
 *
 * @param <C> a connection to one node; Minos closes it if it is {@link AutoCloseable}
 */
public abstract class SimpleStore<C> implements StoreKind, ReplicatedProgram, RunKeys.Confinable {
    private final Set<String> overridden = Stream.of(SimpleStore.class.getDeclaredMethods())
            .filter(this::isOverridden)
            .map(Method::getName)
            .collect(Collectors.toSet());

    /**
     * A node as a client sees it.
     *
     * @param address the node's own, or that of a proxy which faults can hit
     * @param flags those of the run, with the imposed ones
     * @param cluster all nodes, with their own addresses
     */
    public record Endpoint(
            String node, InetSocketAddress address, Map<String, String> flags, List<NodePlace> cluster) {}

    /** Opens a connection to the node at this address, and to no other node. */
    public abstract C connect(InetSocketAddress address) throws Exception;

    /** Override this form too if a connection depends on the node's name or the run's flags. */
    public C connect(Endpoint endpoint) throws Exception {
        return connect(endpoint.address());
    }

    /**
     * Creates what the requests need, such as tables, within 30 s. Minos tries the nodes of a new cluster until one
     * call has succeeded, and never calls it again.
     */
    public void setUp(C connection) throws Exception {}

    /** Removes from an {@linkplain AttachableStore existing cluster} what any call of {@link #setUp} has created. */
    public void tearDown(C connection) throws Exception {}

    /**
     * Deletes every key and object whose name begins with the prefix, within 30 s. With this method, {@code --attach}
     * can test an existing cluster. Such a run calls neither {@link #command} nor {@link #setUp}.
     */
    public void removeRunData(C connection, String prefix) throws Exception {
        throw missingMethod("removeRunData");
    }

    @Override
    public final Optional<String> missingForTearDown() {
        return overrides("removeRunData") ? Optional.empty() : Optional.of("the method removeRunData");
    }

    /** Returns a scenario's own guarantees as the flags change them, for a store that has such a flag. */
    public Guarantees judgedBy(Guarantees stated, Map<String, String> flags) {
        return stated;
    }

    /** Returns what the reports should say about the run, by name. */
    public Map<String, String> facts() {
        return Map.of();
    }

    /**
     * Performs any operation that {@link #answers} accepts, transactions included. A store that overrides these two
     * methods needs none of the single requests below.
     */
    public Answer perform(C connection, Operation operation) throws Exception {
        throw missingMethod("perform");
    }

    /**
     * Performs an operation of the store's own workloads. A store with this method needs no other request.
     *
     * @param key names the object that the operation acts on; each key begins in the model's initial state
     * @param request one of the workload's records
     * @return null, or any value that Jackson can write
     */
    public @Nullable Object call(C connection, String key, Object request) throws Exception {
        throw missingMethod("call");
    }

    /**
     * Performs an operation by its name and JSON value. Override this form for a workload that has no records. The
     * built-in queues and logs need only {@link QueueStore} and {@link LogStore}.
     */
    public @Nullable Object call(C connection, CustomAction operation) throws Exception {
        return call(connection, operation.key(), operation.request());
    }

    /** Returns the key's value, or null if it is missing. A store with keys overrides this and {@link #write}. */
    public @Nullable String read(C connection, String key) throws Exception {
        throw missingMethod("read");
    }

    /** Sets the key's value. */
    public void write(C connection, String key, String value) throws Exception {
        throw missingMethod("write");
    }

    /** Writes the value if the key has the expected one, and returns whether it had. */
    public boolean cas(C connection, String key, String expected, String value) throws Exception {
        throw missingMethod("cas");
    }

    /** Removes the key, which may be missing. */
    public void delete(C connection, String key) throws Exception {
        throw missingMethod("delete");
    }

    /** Returns all keys that begin with the prefix, with their values. */
    public Map<String, String> list(C connection, String prefix) throws Exception {
        throw missingMethod("list");
    }

    /** Returns whether the node takes itself for the leader. It has 700 ms to answer. */
    public boolean isLeader(C connection) throws Exception {
        throw missingMethod("isLeader");
    }

    /** Returns the time on the node's own wall clock, within 700 ms. It is the best evidence of a clock fault. */
    public Instant wallClock(C connection) throws Exception {
        throw missingMethod("wallClock");
    }

    /** Returns whether another program can run on this one's data, as the fault {@code upgrade} needs. */
    public boolean canUpgradeTo(StoreProgram next) {
        return true;
    }

    /**
     * Performs one of the {@link #operatorActions} on a node, within 25 s.
     *
     * @param connection goes to that node for a snapshot, a compaction or a defragmentation, and else to the leader
     */
    public void operate(C connection, OperatorAction action, NodePlace node) throws Exception {
        throw missingMethod("operate");
    }

    /**
     * Returns the members that the node lists, each by its name or its peer address {@code host:port}, with whether it
     * votes. A store that removes members needs this, since a change counts only when it is listed.
     */
    public Map<String, Boolean> members(C connection) throws Exception {
        throw missingMethod("members");
    }

    /**
     * As {@link OperatorActions#evidence}, of the node that the action is for.
     *
     * @param data where Minos sees the node's data directory; the node itself may have it on a private mount
     */
    public Optional<String> evidence(C connection, OperatorAction action, Path data) throws Exception {
        return Optional.empty();
    }

    /** As {@link OperatorActions#startsBeforeAdding}. */
    public boolean startsBeforeAdding() {
        return false;
    }

    /**
     * Returns the words of a command. An address becomes {@code host:port}, a collection {@code a,b}, and a map
     * {@code a=1,b=2}.
     */
    protected static List<String> words(Object... arguments) {
        return Stream.of(arguments).map(SimpleStore::word).toList();
    }

    /**
     * Returns the command that runs a main class with this Java, on the class path that the class came from. The
     * optimizing compiler is off, because nodes are killed before it pays.
     *
     * @param arguments as for {@link #words}
     */
    protected static List<String> javaCommand(Class<?> main, Object... arguments) {
        return javaCommand(List.of(), main, arguments);
    }

    /** Returns the same with options for the JVM, such as {@code -Xmx1g}, which take precedence over Minos's. */
    protected static List<String> javaCommand(List<String> options, Class<?> main, Object... arguments) {
        String classPath = ClassPaths.of(main.getClassLoader()).stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> java = words(
                Path.of(System.getProperty("java.home"), "bin", "java"), "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");
        return Stream.of(java, options, words("-cp", classPath, main.getName()), words(arguments))
                .flatMap(List::stream)
                .toList();
    }

    static String word(Object argument) {
        if (argument instanceof InetSocketAddress address) {
            return address.getHostString() + ":" + address.getPort();
        } else if (argument instanceof Map<?, ?> map) {
            return word(map.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + word(entry.getValue()))
                    .toList());
        }
        return argument instanceof Collection<?> all ? String.join(",", words(all.toArray())) : argument.toString();
    }

    /** Returns the name of the class in small letters with hyphens, such as {@code my-store}. */
    @Override
    public String name() {
        return getClass()
                .getSimpleName()
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public String version() {
        return "";
    }

    /** Returns the version that a running node reports, or an empty text. It is the evidence of an upgrade. */
    public String version(C connection) throws Exception {
        return "";
    }

    /** Returns this store. Override it to take the text that follows a colon in the target. */
    @Override
    public StoreProgram program(String detail) throws IOException {
        if (!detail.isEmpty()) {
            throw new IOException(name() + " takes nothing after a colon; remove \":" + detail + "\" from the target");
        }
        return this;
    }

    @Override
    public boolean answers(String f) {
        boolean hasKeys = overrides("read") && overrides("write");
        return switch (f) {
            case F.CUSTOM -> overrides("call") || this instanceof QueueStore || this instanceof LogStore;
            case "total-queue" -> this instanceof QueueStore;
            case "fifo-queue" -> this instanceof QueueStore<?> queues && queues.isFifo();
            case "kafka" -> this instanceof LogStore;
            case F.READ, F.WRITE, F.FINAL_READ -> hasKeys;
            case F.CAS -> hasKeys && overrides("cas");
            case F.DELETE -> hasKeys && overrides("delete");
            case F.ADD, F.MEMBERS -> hasKeys && overrides("list");
            default -> false;
        };
    }

    @Override
    public List<String> notJudged() {
        return Stream.concat(
                        Stream.of("revision", "serializable-reads", "durability"),
                        ReplicatedProgram.super.notJudged().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean tellsLeader() {
        return overrides("isLeader");
    }

    @Override
    public Set<Capability> capabilities() {
        return Stream.of(Capability.LEADER, Capability.CLOCKS)
                .filter(one -> one == Capability.LEADER ? tellsLeader() : overrides("wallClock"))
                .collect(Collectors.toSet());
    }

    @Override
    public final boolean wouldAnswer(String f) {
        return answers(f);
    }

    @Override
    public final Set<Capability> capabilitiesOnceInstalled() {
        return capabilities();
    }

    @Override
    public Set<OperatorAction> operatorActionsOnceInstalled() {
        return operatorActions();
    }

    @Override
    public final StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new SimpleNodes<>(this, places, runs);
    }

    final boolean overrides(String method) {
        return overridden.contains(method);
    }

    private boolean isOverridden(Method method) {
        try {
            return getClass()
                            .getMethod(method.getName(), method.getParameterTypes())
                            .getDeclaringClass()
                    != SimpleStore.class;
        } catch (NoSuchMethodException notPublic) {
            return false;
        }
    }

    private RefusedException missingMethod(String method) {
        return new RefusedException(getClass().getName() + " does not override " + method);
    }
}
