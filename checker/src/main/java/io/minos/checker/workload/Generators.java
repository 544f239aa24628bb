package io.minos.checker.workload;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.workload.OperationGenerator.Completion;
import io.minos.checker.workload.OperationGenerator.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates and combines generators, as {@code jepsen.generator} does. */
public final class Generators {
    private Generators() {}

    /**
     * Returns a generator that calls a function for each request, without end.
     *
     * @param request returns a record of the workload, or an {@link Action}, or null if it has nothing to send now
     */
    public static OperationGenerator of(Function<Context, ?> request) {
        return stateful("", (state, context) -> request.apply(context), (state, completion) -> state);
    }

    /**
     * Returns a generator whose requests depend on earlier responses. Inside {@link #independent}, each key has its
     * own state and observes all requests on that key.
     *
     * @param request as in {@link #of}
     * @param update returns the state after a completion, and must not modify the old state
     */
    public static <S> OperationGenerator stateful(
            S initial, BiFunction<S, Context, ?> request, BiFunction<S, Completion, S> update) {
        return new Stateful<>(initial, request, update);
    }

    /** Takes each request from one of the generators at random. A generator that is listed twice is twice as likely. */
    public static OperationGenerator mix(OperationGenerator... generators) {
        return new Mixed(List.of(generators));
    }

    /** Ends a generator after this many requests, whatever their outcomes. */
    public static OperationGenerator limit(int requests, OperationGenerator generator) {
        return new Limited(requests, generator);
    }

    /** Ends a generator with the first completion that meets a condition, such as {@code Completion::ok}. */
    public static OperationGenerator until(Predicate<Completion> condition, OperationGenerator generator) {
        return new Until(condition, generator);
    }

    /** Runs the generators in turn. Each begins when the one before is exhausted and all its requests have ended. */
    public static OperationGenerator phases(OperationGenerator... generators) {
        return new Phases(List.of(generators), List.of());
    }

    /** Gives the first clients one generator, and all other clients another. */
    public static OperationGenerator reserve(int clients, OperationGenerator reserved, OperationGenerator others) {
        return new Reserved(clients, reserved, others);
    }

    /**
     * Runs a copy of the generator on each of several keys at a time, without end. A new key replaces one whose copy is
     * exhausted or has had five indeterminate writes, which keeps the search for a linearization short.
     */
    public static OperationGenerator independent(int keys, OperationGenerator forEachKey) {
        if (keys < 1 || keys > KeyedGenerator.KEYS_MAX) {
            throw new IllegalArgumentException("keys must be 1 to " + KeyedGenerator.KEYS_MAX + ", not " + keys);
        }
        return new KeyedGenerator(keys, forEachKey, List.of());
    }

    private record Stateful<S>(S state, BiFunction<S, Context, ?> request, BiFunction<S, Completion, S> update)
            implements Combinator {
        @Override
        public Optional<Step> next(Context context) {
            return Optional.ofNullable(request.apply(state, context))
                    .map(drawn -> new Step(
                            drawn instanceof Action action
                                    ? action
                                    : CustomAction.of(context.workload(), context.key(), drawn),
                            this));
        }

        @Override
        public OperationGenerator observe(Completion completion) {
            return new Stateful<>(update.apply(state, completion), request, update);
        }
    }

    private record Mixed(List<OperationGenerator> parts) implements Combinator {
        @Override
        public Optional<Step> next(Context context) {
            List<Integer> untried =
                    new ArrayList<>(IntStream.range(0, parts.size()).boxed().toList());
            while (!untried.isEmpty()) {
                int index = untried.remove(context.random().nextInt(untried.size()));
                Optional<Step> step = parts.get(index)
                        .next(context)
                        .map(own -> Combinator.around(own, new Mixed(Combinator.replaced(parts, index, own.next()))));
                if (step.isPresent()) return step;
            }
            return Optional.empty();
        }

        @Override
        public boolean isExhausted() {
            return parts.stream().allMatch(OperationGenerator::isExhausted);
        }

        @Override
        public OperationGenerator observe(Completion completion) {
            return new Mixed(
                    parts.stream().map(part -> part.observe(completion)).toList());
        }
    }

    private record Limited(int left, OperationGenerator inner) implements Combinator {
        @Override
        public Optional<Step> next(Context context) {
            return left <= 0
                    ? Optional.empty()
                    : inner.next(context).map(step -> Combinator.around(step, new Limited(left - 1, step.next())));
        }

        @Override
        public boolean isExhausted() {
            return left <= 0 || inner.isExhausted();
        }

        @Override
        public OperationGenerator observe(Completion completion) {
            return new Limited(left, inner.observe(completion));
        }
    }

    /** @param sent its own requests that have not ended, since only these can end the generator */
    private record Until(Predicate<Completion> condition, OperationGenerator inner, List<Action> sent)
            implements Combinator {
        Until(Predicate<Completion> condition, OperationGenerator inner) {
            this(condition, inner, List.of());
        }

        @Override
        public Optional<Step> next(Context context) {
            return inner.next(context)
                    .map(step ->
                            Combinator.around(step, new Until(condition, step.next(), with(sent, step.request()))));
        }

        @Override
        public boolean isExhausted() {
            return inner.isExhausted();
        }

        @Override
        public OperationGenerator observe(Completion completion) {
            return sent.contains(completion.request()) && condition.test(completion)
                    ? mix()
                    : new Until(condition, inner.observe(completion), without(sent, completion.request()));
        }
    }

    /** @param sent the requests of the first phase that have not ended */
    private record Phases(List<OperationGenerator> left, List<Action> sent) implements Combinator {
        @Override
        public Optional<Step> next(Context context) {
            if (left.isEmpty()) return Optional.empty();
            if (left.get(0).isExhausted() && sent.isEmpty()) {
                return new Phases(left.subList(1, left.size()), sent).next(context);
            }
            return left.get(0)
                    .next(context)
                    .map(step -> Combinator.around(
                            step, new Phases(Combinator.replaced(left, 0, step.next()), with(sent, step.request()))));
        }

        @Override
        public boolean isExhausted() {
            return left.stream().allMatch(OperationGenerator::isExhausted);
        }

        @Override
        public OperationGenerator observe(Completion completion) {
            return new Phases(
                    left.stream().map(phase -> phase.observe(completion)).toList(),
                    without(sent, completion.request()));
        }
    }

    private record Reserved(int clients, OperationGenerator reserved, OperationGenerator others) implements Combinator {
        @Override
        public Optional<Step> next(Context context) {
            if (context.client() < clients) {
                return reserved.next(context)
                        .map(step -> Combinator.around(step, new Reserved(clients, step.next(), others)));
            }
            // The others count from 0 again, so that reservations can be nested.
            var rest = new Context(
                    context.random(), context.nowNanos(), context.client() - clients, context.key(), context.number());
            return others.next(rest).map(step -> Combinator.around(step, new Reserved(clients, reserved, step.next())));
        }

        @Override
        public boolean isExhausted() {
            return reserved.isExhausted() && others.isExhausted();
        }

        @Override
        public OperationGenerator observe(Completion completion) {
            return new Reserved(clients, reserved.observe(completion), others.observe(completion));
        }
    }

    private static List<Action> with(List<Action> requests, Action request) {
        return Stream.concat(requests.stream(), Stream.of(request)).toList();
    }

    private static List<Action> without(List<Action> requests, Action request) {
        List<Action> rest = new ArrayList<>(requests);
        rest.remove(request);
        return rest;
    }
}
