package io.minos.checker.workload;

import static io.minos.checker.workload.Generators.independent;
import static io.minos.checker.workload.Generators.limit;
import static io.minos.checker.workload.Generators.mix;
import static io.minos.checker.workload.Generators.phases;
import static io.minos.checker.workload.Generators.reserve;
import static io.minos.checker.workload.Generators.stateful;
import static io.minos.checker.workload.Generators.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.workload.OperationGenerator.Completion;
import io.minos.checker.workload.OperationGenerator.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GeneratorsTest {
    record Put(String what) {}

    private final SplittableRandom random = new SplittableRandom(1);
    private OperationGenerator generator = mix();
    private long number;

    private static OperationGenerator put(String what) {
        return Generators.of(context -> new Put(what));
    }

    /** Returns up to so many requests of one client, none of which ends. */
    private List<CustomAction> take(int count, int client) {
        List<CustomAction> requests = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            generator.next(new Context(random, 0, client, "w/0", ++number)).ifPresent(step -> {
                requests.add((CustomAction) step.request());
                generator = step.next();
            });
        }
        return requests;
    }

    private List<CustomAction> complete(int count, Event.Type type) {
        List<CustomAction> requests = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            take(1, 0).forEach(request -> requests.add(end(request, type)));
        }
        return requests;
    }

    private CustomAction end(CustomAction request, Event.Type type) {
        generator = generator.observe(
                new Completion(request, type == Event.Type.OK ? request.answered(1) : null, type == Event.Type.FAIL));
        return request;
    }

    private static String values(List<CustomAction> requests) {
        return requests.stream().map(request -> request.value().asText()).collect(Collectors.joining());
    }

    private static Collection<Long> perKey(List<CustomAction> requests) {
        return requests.stream()
                .collect(Collectors.groupingBy(CustomAction::key, LinkedHashMap::new, Collectors.counting()))
                .values();
    }

    @Test
    void a_mix_goes_on_until_all_its_parts_are_exhausted() {
        generator = mix(limit(2, put("a")), limit(3, put("b")));

        assertThat(values(take(5, 0)).split("")).containsExactlyInAnyOrder("a", "a", "b", "b", "b");
        assertThat(generator.isExhausted()).isTrue();
    }

    @Test
    void a_phase_begins_when_all_requests_of_the_one_before_have_ended() {
        generator = phases(limit(2, put("a")), put("b"));
        List<CustomAction> first = take(5, 0);

        assertThat(values(first)).isEqualTo("aa");
        end(first.get(0), Event.Type.OK);
        assertThat(take(1, 0)).isEmpty();
        end(first.get(1), Event.Type.INFO);
        assertThat(values(take(2, 0))).isEqualTo("bb");
    }

    @Test
    void until_ends_with_a_response_to_its_own_request() {
        generator = phases(limit(1, put("a")), until(Completion::ok, put("b")), put("c"));

        assertThat(values(complete(1, Event.Type.OK))
                        + values(complete(2, Event.Type.FAIL))
                        + values(complete(2, Event.Type.OK)))
                .isEqualTo("abbbc");
    }

    @Test
    void reservations_can_be_nested() {
        generator = reserve(2, put("a"), reserve(1, put("b"), put("c")));

        assertThat(IntStream.range(0, 5).mapToObj(client -> values(take(1, client))))
                .containsExactly("a", "a", "b", "c", "c");
    }

    @Test
    void each_key_has_its_own_state_and_is_replaced_when_it_is_exhausted() {
        generator = independent(
                2, limit(3, stateful(0, (count, context) -> new Put("" + count), (count, ended) -> count + 1)));

        assertThat(complete(30, Event.Type.OK).stream()
                        .collect(Collectors.groupingBy(CustomAction::key))
                        .values())
                .map(GeneratorsTest::values)
                .allMatch("012"::startsWith)
                .filteredOn("012"::equals)
                .hasSizeBetween(9, 10);
    }

    @Test
    void a_key_is_replaced_after_five_indeterminate_writes_but_not_after_failures() {
        generator = independent(1, put("a"));

        assertThat(perKey(complete(20, Event.Type.FAIL))).containsExactly(20L);
        assertThat(perKey(complete(12, Event.Type.INFO))).containsExactly(5L, 5L, 2L);
    }

    @Test
    void writes_that_hang_do_not_hold_up_other_clients() {
        generator = independent(1, put("a"));

        assertThat(perKey(take(16, 0))).containsExactly(7L, 7L, 2L);
    }

    @Test
    void a_request_on_the_key_of_a_probe_belongs_to_its_workload() {
        var context = new OperationGenerator.Context(new SplittableRandom(1), 0, 0, "p/stock/7", 1);

        assertThat(context.workload()).isEqualTo("stock");
    }
}
