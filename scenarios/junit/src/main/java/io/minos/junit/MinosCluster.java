package io.minos.junit;

import io.minos.junit.port.ClusterPlan;
import io.minos.junit.port.DrivenCluster;
import io.minos.junit.port.Judged;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A cluster that a test drives itself:
 *
 * <pre>{@code
 * @RegisterExtension
 * final MinosCluster cluster = MinosCluster.of(3);
 * }</pre>
 *
 * <p>It runs for each test, or in a static field for all tests of the class. When they have ended, all faults are healed, everything is
 * read back, and the calls that were recorded are judged: the test fails if the verdict is not VALID. {@link StoreClient},
 * {@link Nemesis} and {@link History} can be parameters of test methods. On a system other than Linux, the tests are
 * skipped. Thread-safe.
 */
public final class MinosCluster
        implements ExecutionCondition,
                BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {
    private static final Namespace STORE = Namespace.create(MinosCluster.class);

    private final ClusterPlan plan;
    private final boolean unknownAllowed;
    private @Nullable DrivenCluster running;
    private @Nullable Verdict verdict;
    /** Whose beginning started it, and whose end ends it: inner classes and tests come and go meanwhile. */
    private String owner = "";

    private MinosCluster(ClusterPlan plan, boolean unknownAllowed) {
        this.plan = plan;
        this.unknownAllowed = unknownAllowed;
    }

    /** So many reference nodes. */
    public static MinosCluster of(int nodes) {
        return new MinosCluster(
                new ClusterPlan("", nodes, "reference", Optional.empty(), Map.of(), Optional.empty()), false);
    }

    /** Of another store: {@code etcd}, which is found on the PATH, or {@code etcd:PATH}. */
    public MinosCluster target(String target) {
        return new MinosCluster(plan.on(target), unknownAllowed);
    }

    /** Decides whom a fault hits that may choose; without, each run draws a seed. */
    public MinosCluster seed(long seed) {
        return new MinosCluster(plan.seeded(seed), unknownAllowed);
    }

    /** A flag of every node, by etcd's names, without the dashes. */
    public MinosCluster flag(String name, String value) {
        return new MinosCluster(plan.flagged(name, value), unknownAllowed);
    }

    /** Where the nodes run: {@code namespaces} for a network each, or command prefixes such as <code>{n1: ssh a, n2: ssh b}</code>. */
    public MinosCluster hosts(String hosts) {
        return new MinosCluster(plan.withHosts(hosts), unknownAllowed);
    }

    /**
     * Declares kinds of faults that the test will inject. One that this cluster cannot have fails the test before any
     * node starts. Those for which the cluster has to be prepared, such as {@code power-cut}, must be declared.
     */
    public MinosCluster faults(String... kinds) {
        return new MinosCluster(plan.withFaults(List.of(kinds)), unknownAllowed);
    }

    /** A bug for the reference nodes, by its name in the manual: shows that the test can fail. */
    public MinosCluster mutant(String name) {
        return new MinosCluster(plan.planted(name), unknownAllowed);
    }

    /** The findings that this file accepts do not fail the test. {@code minos accept} writes such a file. */
    public MinosCluster baseline(String file) {
        return new MinosCluster(plan.withBaseline(file), unknownAllowed);
    }

    /** UNKNOWN skips the test instead of failing it. */
    public MinosCluster allowUnknown() {
        return new MinosCluster(plan, true);
    }

    /** Where a client of your own reaches the nodes, by a way that faults can hit: {@code http://127.0.0.1:PORT}, one a node. */
    public List<String> endpoints() {
        return List.copyOf(running().endpoints().values());
    }

    /** Of one node: {@code n1}, {@code n2}, … */
    public String endpoint(String node) {
        return Optional.ofNullable(running().endpoints().get(node))
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + node + "; there are "
                        + String.join(", ", running().endpoints().keySet())));
    }

    /** A client that goes to whichever node answers. */
    public StoreClient client() {
        return running().client(Optional.empty());
    }

    /** A client of one node: {@code n1}, {@code n2}, … */
    public StoreClient client(String node) {
        endpoint(node);
        return running().client(Optional.of(node));
    }

    public Nemesis nemesis() {
        return running().nemesis();
    }

    public History history() {
        return running().history();
    }

    /**
     * Calls a client of your own, and records it: the judge takes the call for one operation that took effect once, if it was answered.
     * One that throws may have happened or not. A call that returns a {@link CompletableFuture} ends with it.
     *
     * @param operation {@code get}, which returns the value as a text or an {@link Optional}, null if the key is missing; or {@code delete}
     */
    public <T, E extends Exception> T record(String operation, String key, OwnCall<T, E> call) throws E {
        return recorded(operation, List.of(key), call);
    }

    /** The same of {@code put}. */
    public <T, E extends Exception> T record(String operation, String key, String value, OwnCall<T, E> call) throws E {
        return recorded(operation, List.of(key, value), call);
    }

    /** The same of {@code cas}, a compare and set, which returns whether the key held {@code expected}. */
    public <T, E extends Exception> T record(
            String operation, String key, String expected, String value, OwnCall<T, E> call) throws E {
        return recorded(operation, List.of(key, expected, value), call);
    }

    /** Records a {@code delete} that returns nothing. */
    public <E extends Exception> void record(String operation, String key, VoidCall<E> call) throws E {
        if (operation.equals("get")) {
            throw new IllegalArgumentException(
                    "a recorded get must return the value that it read, and this call returns nothing");
        }
        recorded(operation, List.of(key), withoutResult(call));
    }

    /** Records a {@code put} that returns nothing. */
    public <E extends Exception> void record(String operation, String key, String value, VoidCall<E> call) throws E {
        recorded(operation, List.of(key, value), withoutResult(call));
    }

    private static <E extends Exception> OwnCall<@Nullable Void, E> withoutResult(VoidCall<E> call) {
        return () -> {
            call.perform();
            return null;
        };
    }

    private <T, E extends Exception> T recorded(String operation, List<String> arguments, OwnCall<T, E> call) throws E {
        return new RecordedCall(running().begin(operation, arguments)).of(call);
    }

    /**
     * Ends the cluster now, and judges. What the verdict means is for the test to say then.
     *
     * @throws MinosException it could not be judged for a reason that has nothing to do with the store
     */
    public synchronized Verdict verdict() {
        Verdict known = verdict;
        if (known == null) {
            known = new Verdict(unknownAllowed);
            known.settle(judged(running()));
            verdict = known;
        }
        return known;
    }

    private static Judged judged(DrivenCluster cluster) {
        try {
            return cluster.judge();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new MinosException("the cluster could not be checked: " + e.getMessage(), e);
        }
    }

    private synchronized DrivenCluster running() {
        if (running == null) {
            throw new IllegalStateException(
                    "the cluster does not run: it starts before @BeforeEach, and in a static field before @BeforeAll");
        }
        return running;
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return SupportedSystems.CLUSTER.condition();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        begin(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        begin(context);
    }

    private synchronized void begin(ExtensionContext context) throws Exception {
        if (running != null) {
            return;
        }
        SupportedSystems.CLUSTER.assume();
        owner = context.getUniqueId();
        verdict = null;
        String test = ReportDirectories.name(context);
        DrivenCluster started = Minos.harness(context)
                .start(plan.named(test), ReportDirectories.of(context).fresh(test));
        running = started;
        context.getStore(STORE).put(this, new Ending(started));
    }

    /** JUnit closes it in any case, also if another extension fails on the way here or back. */
    @SuppressWarnings("deprecation") // what JUnit closes before 5.13; later ones want the other interface
    private record Ending(DrivenCluster cluster) implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        @Override
        public void close() throws Exception {
            cluster.close();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        end(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        end(context);
    }

    private synchronized void end(ExtensionContext context) throws Exception {
        DrivenCluster ending = running;
        if (ending == null || !owner.equals(context.getUniqueId())) {
            return;
        }
        try (ending) {
            if (verdict == null) {
                demand(verdict(), context.getExecutionException().isPresent());
            }
        } finally {
            running = null;
        }
    }

    /** @param failed the test has already failed; then only a broken promise is worth a second word */
    private static void demand(Verdict verdict, boolean failed) {
        if (!failed || verdict.withoutAccepted() == Judged.Outcome.INVALID) {
            VerdictAssert.assertThat(verdict).hasNothingNew();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return List.of(StoreClient.class, Nemesis.class, History.class)
                .contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == StoreClient.class ? client() : type == Nemesis.class ? nemesis() : history();
    }
}
