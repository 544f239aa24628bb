package io.minos.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that begins with a run of Minos: a cluster is started, loaded, broken and judged. Then the method is called, with the
 * {@link Verdict} if it has such a parameter; without one, the test passes only if the verdict is VALID,
 * apart from the findings that its {@link #baseline} accepts.
 *
 * <p>It stands alone, in place of {@code @Test}, or beside {@code @RepeatedTest} or {@code @ParameterizedTest}, whose arguments can
 * take the place of what is said here: see {@link Vary}. What is not said here is as the scenario says.
 *
 * <p>On a system other than Linux the test is skipped, except that macOS runs a {@link #simulated} one.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(MinosTestExtension.class)
public @interface MinosTest {
    /** No seed: each run draws a new one, and a failure tells it. */
    long NEW_SEED = Long.MIN_VALUE;

    /** The name of a scenario that comes with Minos, or a YAML file, found from where the tests run. A simulation without one draws it from the seed. */
    String scenario() default "";

    /** Decides all that is random. */
    long seed() default NEW_SEED;

    /** So many runs, with this seed and those after it. Each real run is a test of its own; simulations are one test, which ends with the first seed that fails. */
    int seeds() default 1;

    /** Size of the cluster. */
    int nodes() default 0;

    /** The store as {@code --target} names it, such as {@code etcd} or a class on the class path of the tests. */
    String target() default "";

    /** Where the nodes run: {@code namespaces} for a network each, or command prefixes such as <code>{n1: ssh a, n2: ssh b}</code>. */
    String hosts() default "";

    /** Duration of the load, such as {@code 10s}; the faults' times are stretched with it. */
    String timeLimit() default "";

    /** Operations a second, of all clients together. */
    double rate() default 0;

    /** These workloads in place of the scenario's, such as {@code {"register", "lease"}}. */
    String[] workloads() default {};

    /** Values for the scenario's parameters, such as <code>{"level=serializable"}</code>. */
    String[] set() default {};

    /**
     * Hunts for this long, such as {@code 10m}, in place of one run, and ends after the first new finding is shrunk.
     * The scenario describes the store, {@link #seed} is the first seed, and {@link #seeds} above 1 limits the runs.
     */
    String hunt() default "";

    /** In memory, within one process: faster than real time, and the same each time with the same seed. The reference node only. */
    boolean simulated() default false;

    /** A bug for the reference node, by its name in the manual: shows that the test can fail. */
    String mutant() default "";

    /**
     * The file of the accepted findings, as {@code minos accept} writes it. They do not fail a test that has no
     * {@link Verdict} parameter or asserts {@link VerdictAssert#hasNothingNew}. A simulation takes no baseline.
     */
    String baseline() default "";

    /** UNKNOWN skips the test instead of failing it. It never passes. */
    boolean allowUnknown() default false;
}
