package io.minos.checker.definitions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The definition of an imported model, with the operations of which its random histories consist.
 *
 * @param finalRead draws the operation with which a history ends; null if the model needs none
 */
record ModelTwin(
        String model,
        Function<Dice, Request> load,
        Function<Dice, Request> finalRead,
        Predicate<List<SmallCall>> allows) {
    /** An operation with the response that it gets if it succeeds, which is drawn without regard to any state. */
    record Request(String f, Object asked, Object answered) {
        Request(String f, Object asked) {
            this(f, asked, asked);
        }
    }

    /** The randomness of one history. */
    static final class Dice {
        private final SplittableRandom random;
        private int used;

        Dice(long seed) {
            random = new SplittableRandom(seed);
        }

        int below(int bound) {
            return random.nextInt(bound);
        }

        boolean coin() {
            return random.nextBoolean();
        }

        Object oneOf(Object... choices) {
            return choices[below(choices.length)];
        }

        /** Returns 1, 2, 3 and so on. */
        int fresh() {
            return ++used;
        }

        /** Returns most of the numbers so far, and at times one that is still to come. */
        List<Object> someNumbers() {
            List<Object> some = new ArrayList<>();
            for (int number = 1; number <= used; number++) if (below(4) > 0) some.add(number);
            if (below(8) == 0) some.add(used + 1);
            return some;
        }
    }

    static List<Object> list(Object... items) {
        return Arrays.asList(items);
    }

    /** Returns a few operations of two clients, which overlap at random. */
    List<SmallCall> draw(long seed) {
        var dice = new Dice(seed);
        List<SmallCall> calls = new ArrayList<>();
        int[] processes = {0, 1};
        SmallCall[] open = new SmallCall[2];
        int clock = 0;
        for (int left = 2 + dice.below(5); left > 0 || open[0] != null || open[1] != null; clock++) {
            int client = dice.below(2);
            SmallCall begun = open[client];
            if (begun != null) {
                String type = (String) dice.oneOf("ok", "ok", "ok", "ok", "ok", "ok", "info", "fail");
                calls.add(new SmallCall(
                        begun.process(),
                        begun.f(),
                        begun.asked(),
                        begun.answered(),
                        type,
                        begun.invoked(),
                        clock,
                        false));
                if (type.equals("info")) processes[client] += 2;
                open[client] = null;
            } else if (left > 0) {
                left--;
                open[client] = call(processes[client], load.apply(dice), clock, false);
            }
        }
        if (finalRead != null) calls.add(call(99, finalRead.apply(dice), clock, true));
        return calls;
    }

    private static SmallCall call(int process, Request request, int clock, boolean isFinal) {
        return new SmallCall(
                process, request.f(), request.asked(), request.answered(), "ok", clock, clock + 1, isFinal);
    }

    /** Returns every order in which the calls can take effect. An indeterminate one need not. */
    static Stream<List<SmallCall>> orders(List<SmallCall> calls) {
        List<SmallCall> left = SmallCall.with(calls, call -> !call.failed());
        Stream<List<SmallCall>> longer = left.stream()
                .filter(first -> left.stream().noneMatch(other -> other.precedes(first)))
                .flatMap(first -> orders(SmallCall.with(left, other -> !other.equals(first)))
                        .map(rest ->
                                Stream.concat(Stream.of(first), rest.stream()).toList()));
        return left.stream().anyMatch(SmallCall::ok) ? longer : Stream.concat(Stream.of(List.of()), longer);
    }
}
