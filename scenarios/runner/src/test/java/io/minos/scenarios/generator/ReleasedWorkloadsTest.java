package io.minos.scenarios.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.generator.api.ApiGenerator;
import io.minos.scenarios.generator.api.AuthGenerator;
import io.minos.scenarios.generator.kubernetes.KubernetesGenerator;
import io.minos.scenarios.scenario.ApiWorkload;
import io.minos.scenarios.scenario.AuthWorkload;
import io.minos.scenarios.scenario.ElectionWorkload;
import io.minos.scenarios.scenario.KubernetesWorkload;
import io.minos.scenarios.scenario.MaintenanceWorkload;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The records and generators of earlier releases do what the definitions of the workloads do. */
@SuppressWarnings("deprecation")
class ReleasedWorkloadsTest {
    @Test
    void each_released_record_has_the_defaults_of_its_definition() throws ReflectiveOperationException {
        // The released kinds are listed first.
        for (Workload workload : ScenarioFile.workloads().subList(0, 18)) {
            assertThat(workload.getClass().getConstructor().newInstance()).isEqualTo(workload);
        }
    }

    @Test
    void each_released_generator_generates_what_its_workload_does() {
        assertSame(LastingKeysGenerator.around(RegisterGenerator.of("r/", 5, 120).padded(9), "r/", 3, 9),
                new Workload.Register(4, 5, 120, 9, 3).generator());
        assertSame(SetGenerator.of("s/", 300), new Workload.Set().generator());
        assertSame(TxnGenerator.of("t/", 3, 3, 60), new Workload.Txn().generator());
        assertSame(BankGenerator.of("b/", 5, 10, 5, 200), new Workload.Bank().generator());
        assertSame(ReadThenWrite.of(BankGenerator.of("b/", 5, 10, 5, 200)), new Workload.Bank().generator(f -> true));
        assertSame(new ListAppendGenerator("e/", 4, 4, 60, 0), new Workload.ListAppend().generator());
        assertSame(new CounterGenerator("n/", 200, 0), new Workload.Counter().generator());
        assertSame(new LongForkGenerator("f/", 3, 0), new Workload.LongFork().generator());
        assertSame(LeaseGenerator.of("l/", 6, 2, 3, 40).withWholeApi(), new Workload.Lease().generator(f -> true));
        assertSame(LockGenerator.of("k/", 2, 3, 2, 0), new Workload.Lock().generator());
        assertSame(ElectionGenerator.of("v/election", false, 2, 2), new ElectionWorkload().generator());
        assertSame(MaintenanceGenerator.of("m/", true, true), new MaintenanceWorkload().generator());
        assertSame(ApiGenerator.of(new ApiGenerator.Options(10, false, true, false)), new ApiWorkload().generator());
        assertSame(new AuthGenerator(new AuthGenerator.Options(3, 3, 6, 5, true)), new AuthWorkload().generator());
        assertSame(new KubernetesGenerator(new KubernetesGenerator.Settings(12, 200, true)),
                new KubernetesWorkload().generator());
    }

    private static void assertSame(Generator released, Generator current) {
        assertThat(requests(released)).isEqualTo(requests(current));
    }

    private static List<Operation> requests(Generator first) {
        RandomGenerator random = new SplittableRandom(1);
        List<Operation> requests = new ArrayList<>();
        for (Generator generator = first; requests.size() < 200;) {
            Generator.Step step = generator.next(random, requests.size() * 10_000_000L);
            requests.add(step.operation());
            generator = step.next().observe(step.operation(), requests.size() % 7 == 0 || step.operation().readOnly()
                    || step.operation().asked() instanceof ApiCall || step.operation().asked() instanceof AuthCall
                    ? Outcome.of(new CallError("refused", true, "")) : Outcome.ok(new Answer(step.operation().asked())));
        }
        return requests;
    }
}
