package io.minos.scenarios.scenario.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class LastingKeysGeneratorTest {
    private static List<Action> requests(int failures) {
        Generator generator = Generator.of(new RegisterWorkload(), f -> true);
        RandomGenerator random = new SplittableRandom(1);
        List<Action> requests = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            Generator.Step step = generator.next(random);
            Action request = step.operation().asked();
            requests.add(request);
            generator = step.next()
                    .observe(
                            step.operation(),
                            i < failures
                                    ? Outcome.of(new CallError("timeout", false, ""))
                                    : Outcome.ok(new Answer(request)));
        }
        return requests;
    }

    private static long writes(List<Action> requests, String key) {
        return requests.stream()
                .filter(request -> request.firstKey().equals(key) && !request.readOnly())
                .count();
    }

    @Test
    void lasting_keys_are_written_once_rarely_and_often_and_are_read_to_the_end() {
        List<Action> requests = requests(0);

        assertThat(writes(requests, "r/lasting-0")).isOne();
        assertThat(writes(requests, "r/lasting-1")).isBetween(2L, 25L);
        assertThat(writes(requests, "r/lasting-2")).isGreaterThan(60);
        assertThat(requests.subList(9_500, 10_000))
                .contains(new Action.Read("r/lasting-0"))
                .doesNotContain(new Action.Read("r/0"));
        assertThat(requests)
                .filteredOn(request -> request.firstKey().contains("lasting"))
                .hasOnlyElementsOfTypes(Action.Read.class, Action.Write.class);
    }

    @Test
    void the_key_that_is_written_once_is_written_until_a_write_is_acknowledged() {
        List<Action> requests = requests(1_000);

        assertThat(writes(requests.subList(1_000, 10_000), "r/lasting-0")).isOne();
    }
}
