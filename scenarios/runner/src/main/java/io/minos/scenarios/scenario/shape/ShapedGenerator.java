package io.minos.scenarios.scenario.shape;

import io.minos.checker.history.F;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.draw.ShapeDraw;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.EncodedStore;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.generator.Audit;
import io.minos.scenarios.scenario.generator.Generator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Gives shapes to the requests of another generator, which observes them as it made them.
 *
 * @param draw is shared by all states of this generator
 * @param pending the shaped requests that are under way, each with its plain form
 */
public record ShapedGenerator(
        Generator plain, List<ShapedWorkload> workloads, ShapeDraw draw, List<Map.Entry<Operation, Operation>> pending)
        implements Generator {
    public static Generator around(Generator plain, Scenario scenario, Shapes accepted, RandomGenerator random) {
        Shapes shapes = RunShapes.of(scenario, accepted);
        return shapes.equals(Shapes.NONE)
                ? plain
                : new ShapedGenerator(plain, RunShapes.workloads(scenario), new ShapeDraw(shapes, random), List.of());
    }

    @Override
    public Step next(RandomGenerator random) {
        return shaped(plain.next(random));
    }

    @Override
    public Optional<Step> next(RandomGenerator random, long nowNanos, int client) {
        return plain.next(random, nowNanos, client).map(this::shaped);
    }

    private Step shaped(Step step) {
        Operation request = step.operation();
        List<Map.Entry<Operation, Operation>> more = new ArrayList<>(pending);
        for (ShapedWorkload workload : workloads) {
            if (request.asked().firstKey().startsWith(workload.prefix())) {
                request = EncodedStore.with(
                        request,
                        draw.shaped(request.asked(), workload, request.f().equals(F.ADD)));
                more.add(Map.entry(request, step.operation()));
            }
        }
        return new Step(request, new ShapedGenerator(step.next(), workloads, draw, more));
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        List<Map.Entry<Operation, Operation>> rest = new ArrayList<>(pending);
        int index = pending.stream().map(Map.Entry::getKey).toList().indexOf(operation);
        return new ShapedGenerator(
                plain.observe(
                        index < 0 ? operation : rest.remove(index).getValue(),
                        EncodedStore.with(outcome, draw::withPlainKeys)),
                workloads,
                draw,
                rest);
    }

    @Override
    public Generator withShares(Map<String, Integer> shares) {
        return new ShapedGenerator(plain.withShares(shares), workloads, draw, pending);
    }

    @Override
    public List<Audit> audits(Predicate<Operation> supported) {
        return plain.audits(supported);
    }
}
