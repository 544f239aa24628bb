package io.minos.junit;

import io.minos.junit.port.Harness;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** What {@link MinosTest} does. The run is a part of the method's call, so that time-outs count it, and interrupt it. */
final class MinosTestExtension
        implements ExecutionCondition, TestTemplateInvocationContextProvider, InvocationInterceptor, ParameterResolver {
    private static final Namespace STORE = Namespace.create(MinosTest.class);
    private static final String SEED = "seed";

    /** One of several seeds: a test of its own. */
    private record Seeded(long seed) implements TestTemplateInvocationContext, BeforeEachCallback {
        @Override
        public String getDisplayName(int invocation) {
            return "seed " + seed;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            context.getStore(STORE).put(SEED, seed);
        }
    }

    /** The only one. */
    private record Once(String name) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocation) {
            return name;
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getTestMethod(), MinosTest.class)
                .map(test -> systems(new RunPlan(said(test)), test.simulated()).condition())
                .orElseGet(() -> ConditionEvaluationResult.enabled("it is no @MinosTest"));
    }

    private static SupportedSystems systems(RunPlan plan, boolean simulated) {
        return simulated && plan.of("hunt").isEmpty() ? SupportedSystems.SIMULATION : SupportedSystems.CLUSTER;
    }

    /** Beside another template, such as {@code @RepeatedTest}, that one says how often. */
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return Arrays.stream(context.getRequiredTestMethod().getAnnotations())
                .map(Annotation::annotationType)
                .filter(type -> type != MinosTest.class && !AnnotationSupport.isAnnotated(type, MinosTest.class))
                .noneMatch(type -> AnnotationSupport.isAnnotated(type, TestTemplate.class));
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        MinosTest test = test(context);
        if (test.seeds() < 1) {
            throw new ExtensionConfigurationException(
                    "@MinosTest(seeds = " + test.seeds() + "): it takes one at least");
        }
        if (test.seeds() == 1 || test.simulated() || !test.hunt().isEmpty()) {
            return Stream.of(new Once(context.getDisplayName()));
        }
        long first = test.seed() == MinosTest.NEW_SEED ? Minos.newSeed() : test.seed();
        return IntStream.range(0, test.seeds()).mapToObj(i -> new Seeded(first + i));
    }

    private static MinosTest test(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), MinosTest.class)
                .orElseThrow();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Verdict.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return verdict(context);
    }

    private static Verdict verdict(ExtensionContext context) {
        Verdict known = context.getStore(STORE).get(Verdict.class, Verdict.class);
        if (known == null) {
            known = new Verdict(test(context).allowUnknown());
            context.getStore(STORE).put(Verdict.class, known);
        }
        return known;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        Verdict verdict = verdict(context);
        verdict.settle(run(plan(call, context), test(context).simulated(), context));
        invocation.proceed();
        if (Arrays.stream(call.getExecutable().getParameterTypes()).noneMatch(Verdict.class::equals)) {
            VerdictAssert.assertThat(verdict).hasNothingNew();
        }
    }

    private static Judged run(RunPlan plan, boolean simulated, ExtensionContext context) throws Exception {
        SupportedSystems systems = systems(plan, simulated);
        systems.assume();
        Path directory = ReportDirectories.of(context).fresh(ReportDirectories.name(context));
        if (systems == SupportedSystems.CLUSTER) {
            return Minos.harness(context).run(plan, directory);
        }
        // a bug would be in all simulations of one harness
        Harness harness = plan.of("mutant").isPresent() ? Minos.anotherHarness(context) : Minos.harness(context);
        return harness.simulate(plan, directory);
    }

    /** What the annotation says, and the arguments that take the place of it. */
    private static RunPlan plan(ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        RunPlan plan = new RunPlan(said(test(context)));
        Long seed = context.getStore(STORE).get(SEED, Long.class);
        plan = seed == null ? plan : plan.with(SEED, seed);
        Parameter[] parameters = call.getExecutable().getParameters();
        for (int i = 0; i < parameters.length; i++) {
            Vary vary = parameters[i].getAnnotation(Vary.class);
            plan = vary == null
                    ? plan
                    : plan.with(
                            element(vary.value()),
                            Objects.requireNonNull(call.getArguments().get(i)));
        }
        return plan;
    }

    private static String element(String name) {
        List<String> known = Arrays.stream(MinosTest.class.getDeclaredMethods())
                .map(Method::getName)
                .filter(each -> !List.of("simulated", "allowUnknown", "seeds").contains(each))
                .sorted()
                .toList();
        if (!known.contains(name)) {
            throw new ExtensionConfigurationException(
                    "@Vary(\"" + name + "\") names nothing that @MinosTest has; there are " + String.join(", ", known));
        }
        return name;
    }

    private static Map<String, String> said(MinosTest test) {
        Map<String, String> said = new TreeMap<>();
        for (Method element : MinosTest.class.getDeclaredMethods()) {
            Object value = ReflectionSupport.invokeMethod(element, test);
            String separator = element.getName().equals("set") ? "\n" : ","; // A value may have commas.
            if (!Objects.deepEquals(value, element.getDefaultValue())) {
                said.put(
                        element.getName(),
                        value instanceof String[] list
                                ? String.join(separator, list)
                                : String.valueOf(value).replaceFirst("\\.0$", ""));
            }
        }
        return said;
    }
}
